"""Handle identity events: send codes, links and account notifications."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from services.chassis.db import ended_sessions
from services.chassis.db.work import Work
from services.chassis.i18n import Language, show_date, show_datetime, show_time
from services.chassis.messages import Event
from services.identity.contract.events import (
    api_keys,
    factors,
    firms,
    invitations,
    privacy,
    qualifications,
    secrets,
    sessions,
    standing,
    utilities,
)
from services.identity.contract.events.practice import PracticeErased
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import message, word
from services.notify.delivery.recipients import Recipient
from services.notify.delivery.store import failed_deliveries
from services.notify.directory import store as contacts
from services.notify.directory.model import Utility
from services.notify.privacy import practice
from services.notify.webhooks import queue as webhook_queue
from services.notify.webhooks import store as webhooks

Words = Mapping[str, str]


class _OfPerson(Protocol):
    """An event that carries its recipient's address and language."""

    @property
    def email(self) -> str: ...
    @property
    def language(self) -> Language: ...
    @property
    def person_id(self) -> str: ...


def _person(event: _OfPerson, mobile: str | None = None) -> Recipient:
    key = f"person:{event.person_id}"
    return Recipient(key, event.language, event.email, mobile or "", event.person_id)


@dataclass(frozen=True)
class Notification[E: Event]:
    """A rule that maps an account event to a message to the account's owner."""

    event: type[E]
    message: str
    to: Callable[[E], Recipient]
    values: Callable[[E, Language], Words] = lambda _event, _language: {}
    """Returns the template values other than the event's time."""


def _standing(event: standing.StandingChanged, language: Language) -> Words:
    roles = ", ".join(word(f"role.{role}", language) for role in event.roles)
    return {"what": word(f"standing.{event.what}", language, place=event.place, roles=roles)}


NOTIFICATIONS = (
    Notification(
        factors.FactorChanged,
        "factor_changed",
        _person,
        lambda event, language: {"what": word(f"factor.{event.change}", language, name=event.name)},
    ),
    Notification(
        factors.RecoveryCodeUsed,
        "recovery_code_used",
        _person,
        lambda event, _: {"left": str(event.left)},
    ),
    Notification(  # also by SMS: after a reset the mailbox may be compromised
        factors.PasswordChanged, "password_changed", lambda event: _person(event, event.mobile)
    ),
    Notification(
        factors.DeviceSeen,
        "device_seen",
        _person,
        lambda event, language: {
            "at": show_datetime(event.seen_at, language),
            "device": event.device or word("device.unknown", language),
        },
    ),
    Notification(
        secrets.MobileEnrolled, "mobile_enrolled", lambda event: _person(event, event.old_mobile)
    ),
    Notification(  # also to the phone that is reported lost
        standing.PhoneReleaseAsked,
        "phone_release_asked",
        lambda event: _person(event, event.mobile),
    ),
    Notification(
        standing.PhoneReleased, "phone_released", lambda event: _person(event, event.old_mobile)
    ),
    Notification(standing.StandingChanged, "standing_changed", _person, _standing),
    Notification(
        standing.SuccessorChosen,
        "successor_chosen",
        _person,
        lambda event, _: {
            "name": event.name,
            "place": event.place,
            "link": links.contractor() if event.firm_id else links.operator("/?vis=mine"),
        },
    ),
    Notification(privacy.PersonDeactivated, "inactivity_lock", _person),
    Notification(
        privacy.InactivityWarned,
        "inactivity_warning",
        _person,
        lambda event, language: {
            "day": show_date(event.rests_at, language),
            "link": (links.operator if event.is_staff else links.contractor)("/logg-inn"),
        },
    ),
)
_NOTIFICATIONS_BY_EVENT: Mapping[type[Event], Notification[Any]] = {
    notification.event: notification for notification in NOTIFICATIONS
}
EVENTS = tuple(_NOTIFICATIONS_BY_EVENT)


def on_account_event(event: Event, work: Work) -> None:
    """Send the message that `NOTIFICATIONS` lists for the event, to the address in the event."""
    notification = _NOTIFICATIONS_BY_EVENT[type(event)]
    at = work.cause.at if work.cause else work.now

    def values(language: Language) -> Words:
        common = (
            {"at": show_datetime(at, language)}
            if "at" in message(notification.message).values
            else {}
        )
        return {**common, **notification.values(event, language)}

    queue_message(work, notification.message, [notification.to(event)], values)


def on_qualification_decided(event: qualifications.QualificationDecided, work: Work) -> None:
    """Notify the firm of the decision on a qualification, with the reason if refused."""
    reason = {"reason": event.reason} if event.state == "refused" else {}
    key = f"qualification_{event.state}"
    queue_message(
        work,
        key,
        [capacities.firm(event.firm_id)],
        lambda language: {**_qualification(event, language), **reason},
    )


def on_qualification_ending(event: qualifications.QualificationEnding, work: Work) -> None:
    """Notify the firm that a qualification expires soon."""
    queue_message(
        work,
        "qualification_ending",
        [capacities.firm(event.firm_id)],
        lambda language: {
            "day": show_date(event.expires_on, language),
            **_qualification(event, language),
        },
    )


def _qualification(event: qualifications.QualificationEvent, language: Language) -> Words:
    return {
        "firm": event.firm_name,
        "title": event.title[language],
        "certificate": event.number,
        "link": links.contractor("/foretaket/kompetanse"),
    }


def on_api_key_created(event: api_keys.ApiKeyCreated, work: Work) -> None:
    """Notify the owner of a new API key, in case it was created without authority."""
    key = "api_key_created" if event.firm_id else "api_key_created_staff"
    _notify_about_key(event, work, key, {"created_by": event.created_by})


def on_api_key_expiring(event: api_keys.ApiKeyExpiring, work: Work) -> None:
    """Notify the owner that an API key expires soon."""
    key = "api_key_expiring" if event.firm_id else "api_key_expiring_staff"
    _notify_about_key(event, work, key, {})


def _notify_about_key(
    event: api_keys.ApiKeyCreated | api_keys.ApiKeyExpiring, work: Work, key: str, more: Words
) -> None:
    """Mail the firm's own address, or the administrators if the key is the utility's."""
    if event.firm_id:
        owner, link = capacities.firm(event.firm_id), links.contractor("/foretak/api-nokler")
    else:
        owner, link = capacities.role("administrator"), links.operator("/api-nokler")
    queue_message(
        work,
        key,
        [owner],
        lambda language: {
            "name": event.name,
            "expires_at": show_datetime(event.expires_at, language),
            "link": link,
            **more,
        },
    )


def on_code_issued(event: secrets.CodeIssued, work: Work) -> None:
    """Send a one-time code by SMS. The code stays encrypted until send time."""
    key = f"person:{event.person_id}"
    to = Recipient(key, event.language, mobile=event.mobile, person_id=event.person_id)
    queue_message(
        work,
        f"{event.purpose}_code",
        [to],
        lambda language: {"until": show_time(event.expires_at, language)},
        sealed=event.sealed_code,
        expires_at=event.expires_at,
    )


def on_link_issued(event: secrets.LinkIssued, work: Work) -> None:
    """E-mail a secret link to the person's address in the event."""
    page = links.operator if event.portal == "operator" else links.contractor
    _send_link(work, f"{event.purpose}_link", _person(event), event, link=page(event.path))


def on_firm_link_issued(event: firms.FirmLinkIssued, work: Work) -> None:
    """E-mail a secret link to the firm's address in the event."""
    key, link = f"firm_{event.purpose}_link", links.contractor(event.path)
    to = Recipient(f"firm:{event.firm_id}", event.language, event.email)
    _send_link(work, key, to, event, link=link, firm=event.firm_name)


def on_invitation_sent(event: invitations.InvitationSent, work: Work) -> None:
    """E-mail an invitation, and mark earlier failed invitations to that person as resent."""
    staff = event.portal == "operator"
    key = "staff_invitation" if staff else "firm_invitation"
    utility = work.actor.utility
    failed_deliveries.mark_sent_again(work.session, utility, key, event.person_id, work.now)
    link = (links.operator if staff else links.contractor)(event.path)
    offer = {"inviter": event.inviter, "place": event.place}
    _send_link(work, key, _person(event), event, link=link, **offer)


def _send_link(
    work: Work,
    key: str,
    to: Recipient,
    event: secrets.LinkIssued | firms.FirmLinkIssued | invitations.InvitationSent,
    *,
    link: str,
    **more: str,
) -> None:
    """Queue a message with a secret link. The token stays encrypted until send time."""
    queue_message(
        work,
        key,
        [to],
        lambda language: {
            "link": link,
            "until": show_datetime(event.expires_at, language),
            **more,
        },
        sealed=event.sealed_token,
        expires_at=event.expires_at,
    )


def on_session_ended(event: sessions.SessionEnded, work: Work) -> None:
    """Reject the ended session's service tokens, and pause the webhooks of a revoked API key."""
    ended_sessions.end(work.session, event.session_id, work.now)
    if event.why == "key_revoked":
        for webhook in webhooks.lock_started_by(work.session, event.session_id):
            webhook_queue.stop(work, webhook, "key_revoked")


def on_utility_configured(event: utilities.UtilityConfigured, work: Work) -> None:
    """Store a utility's settings, unless an event with a higher sequence is already stored."""
    facts = {
        "utility": event.utility_id,
        "sequence": work.cause.sequence if work.cause else 0,
        "name": event.name,
        "short_name": event.short_name,
        "duty_phone": event.duty_phone,
        "training": event.training,
        "modules_off": event.modules_off,
        "contractor_url": event.contractor_url.rstrip("/"),
        "operator_url": event.operator_url.rstrip("/"),
    }
    contacts.upsert(work.session, Utility, facts)


def on_practice_erased(event: PracticeErased, work: Work) -> None:
    """Delete all data of a user's training environment (practice mode) except the audit log."""
    practice.erase(work.session, event.utility_id)
