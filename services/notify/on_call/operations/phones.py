"""Operations on who is on call now, the fallback phones, and test calls."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.messages import Nothing, RoleMissing
from services.notify.contract.errors import NoMobileKnown
from services.notify.contract.operations.on_call import (
    AskTestCall,
    GetOnCall,
    RecordSmsBlock,
    SetOnCall,
)
from services.notify.contract.references import TEST
from services.notify.contract.types.on_call import OnCall, OnCallNow
from services.notify.delivery.enqueue import send
from services.notify.delivery.store import sms_blocks
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.on_call import blocked_phones, phone_schedule
from services.notify.on_call.rules.roster import next_holder
from services.notify.on_call.store import phones, roster
from services.notify.on_call.views import duty_officers, watch, with_former

LOOKED_AHEAD = timedelta(weeks=8)
TEST_CALL_WAITS = timedelta(minutes=5)
"""The lifetime of a test call, after which it expires unsent."""


def set_on_call(request: SetOnCall, work: Work) -> OnCall:
    """Set the utility's fallback phones and publish the new schedule to the lifeline.

    Raises Overtaken.
    """
    if work.actor.audience != "system" and work.actor.utility != request.utility:
        raise RoleMissing(needs=["duty_officer"])
    roster.lock(work.session, request.utility)
    if work.actor.audience != "system":
        request.ensure_newest(phones.phones_version(work.session, request.utility))
    phones.set_phones(work.session, request.utility, request.on_call.phones, work.now)
    phone_schedule.publish(work, request.utility)
    return request.on_call


def get_on_call(_request: GetOnCall, work: Work) -> OnCallNow:
    """Return each tier's current and next shift; `next` omits unchanging tiers."""
    plan = roster.roster(work.session, work.actor.utility, work.now)
    shifts = {line: plan.shifts(line, work.now, work.now + LOOKED_AHEAD) for line in plan.lines}
    present = {line: found[0] for line, found in shifts.items()}
    following = {line: next_holder(found) for line, found in shifts.items()}
    named = [each.person for each in (*present.values(), *following.values()) if each]
    known = duty_officers(work.session, work.actor.utility) if shifts else {}
    known = with_former(work.session, known, named)
    return OnCallNow(
        now=[
            watch(line, shift, known).model_copy(
                update={"ends_at": later.starts_at if (later := following[line]) else None}
            )
            for line, shift in present.items()
        ],
        next=[watch(line, shift, known) for line, shift in following.items() if shift],
        blocked=blocked_phones.blocked_phones(work, work.actor.utility),
    )


def record_sms_block(request: RecordSmsBlock, work: Work) -> Nothing:
    sms_blocks.record(work.session, request.phone, work.now, blocked=request.blocked)
    blocked_phones.report(work)
    return Nothing()


def ask_test_call(_request: AskTestCall, work: Work) -> Nothing:
    actor = work.actor
    mobile = contacts.mobile_of(work.session, actor.user_id)
    if not mobile:
        raise NoMobileKnown
    for channel in ("call", "sms"):
        test = NewDelivery(
            cause=f"test_call:{work.trace}",
            to=f"person:{actor.user_id}",
            utility=actor.utility,
            channel=channel,
            message="test_call",
            urgency="emergency",
            recipient=mobile,
            language=actor.language,
            values={"reference": TEST},
            trace=work.trace,
            person_id=actor.user_id,
            expires_at=work.now + TEST_CALL_WAITS,
        )
        send(work, [test])
    work.record("test_call", chain=f"on_call:{actor.utility}", facts={"person": actor.user_id})
    return Nothing()
