"""Write messages to people: one delivery per recipient and channel, sent by the lanes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime

from services.chassis.db.work import Work
from services.chassis.i18n import Language, as_language
from services.chassis.wake import wake
from services.notify.delivery import preferences
from services.notify.delivery.messages.catalogue import message
from services.notify.delivery.store import deliveries
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.directory.store import Recipient
from services.notify.domain.delivery import KEEP_TRYING

LANES = {
    "code": "deliver_codes",
    "emergency": "deliver_emergencies",
    "ordinary": "deliver_ordinary",
    "bulk": "deliver_bulk",
}


class NotHeardOfYet(Exception):
    """Nobody to tell is known yet; the event is tried again and, in the end, parked."""


def tell(
    work: Work,
    key: str,
    recipients: Iterable[Recipient],
    values: Callable[[Language], Mapping[str, str]],
    *,
    about: str = "",
    others_follow: bool = False,
    sealed: str | None = None,
    expires_at: datetime | None = None,
    utility: str = "",
    case_id: str = "",
    while_status: str | None = None,
) -> int:
    """Write a message to each recipient in their own language; returns how many are new.

    Told once: a repetition changes nothing, although others may be known by then. `about` says
    which news it is when it may come in another event; by default the event itself is the news.
    With `others_follow` a repetition reaches those who have not been told.
    `utility` is who writes, when it is not the actor's. `case_id` is the case it tells of, which
    must still have the status `while_status`, if given, when the message is sent.
    """
    kind = message(key)
    cause = f"{key}:{about or event_id(work)}"
    new = [
        NewDelivery(
            cause=cause,
            to=to.key,
            utility=utility or work.actor.utility,
            channel=channel,
            message=key,
            urgency=kind.urgency,
            recipient=to.address(channel),
            language=to.language,
            values=_check(key, {**values(as_language(to.language)), **to.own}),
            trace=work.trace,
            person_id=to.person_id,
            sealed=sealed,
            expires_at=expires_at or work.now + KEEP_TRYING,
            case_id=case_id or None,
            while_case=case_id if while_status else None,
            while_status=while_status,
        )
        for to in recipients
        for channel in kind.channels
        if to.address(channel)
    ]
    if kind.can_wait:
        new = preferences.heed(work, new, case_id)
    return send(work, new, unless_told="" if others_follow else cause)


def event_id(work: Work) -> str:
    """The event that is reacted to; the trace where there is none."""
    return work.cause.id if work.cause else work.trace


def send(work: Work, new: Sequence[NewDelivery], *, unless_told: str = "") -> int:
    """Store deliveries and wake their lane when the transaction commits; how many are new."""
    added = deliveries.add(work.session, new, work.now, unless_told=unless_told)
    if added:
        work.after_commit.append(lambda: wake(LANES[new[0].urgency], added))
    return added


def _check(key: str, values: Mapping[str, str]) -> Mapping[str, str]:
    """Exactly what the message names; KeyError otherwise, so that a slip shows in a test."""
    wanted = set(message(key).values)
    if wanted != values.keys():
        raise KeyError(f"{key} wants {sorted(wanted)}")
    return values


def known_firm(work: Work, firm_id: str) -> Sequence[Recipient]:
    """A firm at its post address. Raises NotHeardOfYet."""
    return _known(contacts.find(work.session, firms=[firm_id]))


def contact_or_firm(work: Work, contact_id: str | None, firm_id: str) -> Sequence[Recipient]:
    """Who acts for the firm, else the firm itself. Raises NotHeardOfYet."""
    return contact_and_firm(work, contact_id, firm_id)[:1]


def contact_and_firm(work: Work, contact_id: str | None, firm_id: str) -> Sequence[Recipient]:
    """Who acts for the firm, and the firm; each address once. Raises NotHeardOfYet."""
    found = contacts.find(work.session, person=contact_id, firms=[firm_id])
    first, *others = _known([each for each in found if each.active])
    return [first, *(each for each in others if each.email.lower() != first.email.lower())]


def active_person(work: Work, person_id: str | None) -> Sequence[Recipient]:
    """The person; nobody when none is named or they have left. Raises NotHeardOfYet."""
    if person_id is None:
        return []
    return [each for each in _known(contacts.find(work.session, person=person_id)) if each.active]


def _known(found: Sequence[Recipient]) -> Sequence[Recipient]:
    if not found:
        raise NotHeardOfYet
    return found
