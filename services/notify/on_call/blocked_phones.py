"""Find and report the on-call phones that have blocked our SMS with `STOP`."""

from __future__ import annotations

from datetime import timedelta

from prometheus_client import Gauge

from services.chassis.db.work import Work
from services.chassis.messages import is_practice
from services.chassis.norway import mask_phone
from services.notify.contract.roles import DUTY
from services.notify.contract.types.on_call import BlockedPhone
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.store import sms_blocks
from services.notify.directory import store as contacts
from services.notify.on_call.phone_schedule import people_on_call
from services.notify.on_call.roster_changes import PAGE
from services.notify.on_call.store import phones
from services.notify.settings import twilio_settings

BLOCKED = Gauge("on_call_phones_blocked", "On-call phones that have blocked our SMS", ["utility"])
REMIND_EVERY = timedelta(days=1)


def blocked_phones(work: Work, utility: str) -> list[BlockedPhone]:
    """Return the utility's blocked roster and fallback phones; none without a real duty centre."""
    session = work.session
    since = sms_blocks.blocked_since(session)
    if not since or is_practice(utility) or not contacts.uses(session, utility, "duty_centre"):
        return []
    people = people_on_call(work, utility)
    officers = contacts.duty_officers(session, utility)
    names = dict.fromkeys(phones.phones(session, utility), "") | {
        each.mobile: each.name for each in officers if each.mobile and each.person_id in people
    }
    return [
        BlockedPhone(phone=phone, name=name, since=since[phone])
        for phone, name in names.items()
        if phone in since
    ]


def report(work: Work) -> int:
    """Update the metric and mail each duty centre once a day; return the number of new mails.

    Numbers that belong to no user and are no fallback phone, such as residents', are deleted.
    """
    sms_blocks.delete_unknown(work.session, phones.at_any_utility(work.session))
    found = {each: blocked_phones(work, each) for each in contacts.utilities(work.session)}
    BLOCKED.clear()
    for utility, blocked in found.items():
        if blocked:
            BLOCKED.labels(utility).set(len(blocked))
    return sum(_mail(work, utility, each) for utility in found for each in found[utility])


def _mail(work: Work, utility: str, blocked: BlockedPhone) -> int:
    day = (work.now - blocked.since) // REMIND_EVERY
    return queue_message(
        work,
        "sms_blocked",
        [capacities.role(*DUTY)],
        lambda _: {
            "name": blocked.name or mask_phone(blocked.phone),
            "phone": twilio_settings().twilio_from,
            "link": links.operator(PAGE),
        },
        about=f"{utility}:{blocked.since.isoformat()}:{day}",
        utility=utility,
    )
