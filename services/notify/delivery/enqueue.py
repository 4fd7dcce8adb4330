"""Queue messages as deliveries, one per recipient and channel, for the delivery workers."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime

from services.chassis.db.work import Work
from services.chassis.i18n import Language, as_language
from services.chassis.settings import settings
from services.chassis.wake import wake
from services.notify.delivery import preferences
from services.notify.delivery.messages import job
from services.notify.delivery.messages.catalogue import message
from services.notify.delivery.rules.delivery import DEFAULT_LIFETIME
from services.notify.delivery.store import deliveries
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.directory.store import Recipient

LANES = {
    "code": "deliver_codes",
    "emergency": "deliver_emergencies",
    "ordinary": "deliver_ordinary",
    "bulk": "deliver_bulk",
}
_NO_PROVIDER = {"sms_and_calls": (), "sms": ("call",), "none": ("sms", "call")}


class RecipientUnknown(Exception):
    """The recipient is not in the directory yet. The event is retried and eventually parked."""


def queue_message(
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
    """Queue a message to each recipient in their language; return the number of new deliveries.

    Idempotent: a repeated call adds nothing, even for new recipients, unless `others_follow` is
    set. `about` is the deduplication key and defaults to the current event's id. `utility` is the
    sender if it is not the actor's utility. With `while_status`, the message is sent only if the
    case `case_id` still has that status.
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
            expires_at=expires_at or work.now + DEFAULT_LIFETIME,
            case_id=case_id or None,
            while_case=case_id if while_status else None,
            while_status=while_status,
        )
        for to in recipients
        for channel in kind.channels
        if to.address(channel)
    ]
    if kind.can_wait:
        new = preferences.apply_preferences(work, new, case_id)
    return send(work, new, unless_cause="" if others_follow else cause)


def event_id(work: Work) -> str:
    """Return the id of the event being handled, or the trace id if there is none."""
    return work.cause.id if work.cause else work.trace


def send(work: Work, new: Sequence[NewDelivery], *, unless_cause: str = "") -> int:
    """Store deliveries and wake their queue's worker after commit; return the number of new
    ones.
    """
    new = [each for each in new if each.channel not in _NO_PROVIDER[settings().telephony]]
    added = deliveries.add(work.session, new, work.now, unless_cause=unless_cause)
    if added:
        work.after_commit.append(lambda: wake(LANES[new[0].urgency], added))
    return added


def _check(key: str, values: Mapping[str, str]) -> Mapping[str, str]:
    """Raise KeyError unless `values` has the template's placeholders, and at most a job's too."""
    wanted = set(message(key).values)
    if not wanted <= values.keys() <= wanted | job.MAX_LENGTHS.keys():
        raise KeyError(f"{key} wants {sorted(wanted)}")
    return values


def known_firm(work: Work, firm_id: str) -> Sequence[Recipient]:
    """Return the firm as a recipient at its e-mail address. Raises RecipientUnknown."""
    return _known(contacts.find(work.session, work.actor.utility, firms=[firm_id]))


def contact_or_firm(work: Work, contact_id: str | None, firm_id: str) -> Sequence[Recipient]:
    """Return the firm's contact person, or else the firm itself. Raises RecipientUnknown."""
    return contact_and_firm(work, contact_id, firm_id)[:1]


def contact_and_firm(work: Work, contact_id: str | None, firm_id: str) -> Sequence[Recipient]:
    """Return the contact person and the firm, without duplicate addresses.

    Raises RecipientUnknown.
    """
    if not firm_id:  # staff send the letters of a case without a firm
        return []
    found = contacts.find(work.session, work.actor.utility, person=contact_id, firms=[firm_id])
    first, *others = _known([each for each in found if each.active])
    return [first, *(each for each in others if each.email.lower() != first.email.lower())]


def active_person(work: Work, person_id: str | None) -> Sequence[Recipient]:
    """Return the person as a recipient, or nothing if absent or inactive.

    Raises RecipientUnknown.
    """
    if person_id is None:
        return []
    return [
        each
        for each in _known(contacts.find(work.session, work.actor.utility, person=person_id))
        if each.active
    ]


def _known(found: Sequence[Recipient]) -> Sequence[Recipient]:
    if not found:
        raise RecipientUnknown
    return found
