"""Two-person approval of public notices.

Everyone who may release a draft is notified at once. Until one does, they are called in turn,
starting with those on call.
"""

from __future__ import annotations

from datetime import timedelta
from typing import Literal

from sqlalchemy.orm import Session

from services.cases.contract.events.reference_data import DecidingAloneChanged
from services.chassis.db.work import Work
from services.notify.contract.references import NOTICE
from services.notify.contract.roles import NOTICE_AUTHORS
from services.notify.contract.types.incidents import Colleague
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message, send
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.on_call.store import roster
from services.notify.public_notices.model import Office, PublicNotice

CALL_AFTER = timedelta(minutes=5)
"""The delay before the first reminder call, and between calls."""
MAX_CALLS = 6
CHANNELS: tuple[Literal["call", "sms"], ...] = ("call", "sms")


def releasers(session: Session, notice: PublicNotice) -> list[Colleague]:
    """Return the staff who may release the notice and have a mobile number, except its last
    author.
    """
    may = contacts.staff_with(session, notice.utility, NOTICE_AUTHORS)
    mobiles = {each.person_id: each.mobile for each in may if each.mobile}
    mobiles.pop(notice.writer_id, None)
    names = roster.names(session, list(mobiles))
    return [
        Colleague(person_id=person, name=names[person], phone=phone)
        for person, phone in mobiles.items()
    ]


def request_release(work: Work, draft: PublicNotice) -> None:
    """Ask the staff who may release a draft notice to do so, by SMS and e-mail.

    Repeated after each edit, as the author may change.
    """
    link = _link(draft)
    queue_message(
        work,
        "notice_waits",
        [capacities.role(*NOTICE_AUTHORS, but=[draft.writer_id])],
        lambda language: {"title": draft.title[language], "by": draft.written_by, "link": link},
        about=f"{draft.notice_id}:{draft.revision}",
    )


def call_next_approver(work: Work, draft: PublicNotice) -> bool:
    """If a reminder is due, queue a call and SMS to the next person who may release the draft.

    Returns whether a reminder was queued.
    """
    before = work.session.get(PublicNotice, draft.follows) if draft.follows else None
    if draft.written_at is None or (before and before.followed_at):
        return False
    calls = min((work.now - draft.written_at) // CALL_AFTER, MAX_CALLS)
    on_call = roster.roster(work.session, draft.utility, work.now).holders(work.now).values()
    may = {each.person_id: each.phone for each in releasers(work.session, draft)}
    phones = [may[person] for person in dict.fromkeys([*on_call, *may]) if person in may]
    if calls < 1 or not phones:
        return False
    values = {"title": draft.title["nb"], "by": draft.written_by, "link": _link(draft)}
    new = [
        NewDelivery(
            cause=f"notice_still_waits:{draft.notice_id}:{draft.revision}:{calls}",
            to="on_call",
            utility=draft.utility,
            channel=channel,
            message="notice_still_waits",
            urgency="emergency",
            recipient=phones[(calls - 1) % len(phones)],
            language="nb",
            values={**values, "reference": NOTICE},
            trace=work.trace,
            expires_at=work.now + CALL_AFTER,
        )
        for channel in CHANNELS
    ]
    return send(work, new) > 0


def _link(draft: PublicNotice) -> str:
    return links.operator(f"/driftsmeldinger/{draft.notice_id}")


def decides_alone(session: Session, utility: str) -> bool:
    """Return whether the utility lets one person decide cases, and so release an advisory."""
    office = session.get(Office, utility)
    return office is not None and office.decides_alone


def on_deciding_alone_changed(event: DecidingAloneChanged, work: Work) -> None:
    revision = work.cause.sequence if work.cause else 0
    office = {"utility": event.utility, "revision": revision, "decides_alone": event.is_allowed}
    contacts.upsert(work.session, Office, office)
