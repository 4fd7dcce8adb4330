"""Handle firm events: store the firm's address and approval status, and notify it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from services.chassis.db.work import Work
from services.chassis.i18n import show_date
from services.chassis.norway import format_orgnr
from services.identity.contract.events.firms import (
    FirmAddressReplaced,
    FirmApproved,
    FirmChanged,
    FirmMerged,
    FirmNameDecided,
    FirmProfessionsDecided,
    FirmRegistered,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.types.firms import approval_expected_on
from services.notify.delivery import capacities, links
from services.notify.delivery.capacities import Capacity
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.recipients import Recipient
from services.notify.directory import store as contacts
from services.notify.directory.model import FirmStanding
from services.notify.seminars.store import seminars
from services.notify.webhooks import store as webhooks

_Judged = FirmRegistered | FirmApproved | FirmRejected | FirmSuspended | SuspensionLifted


def on_firm_registered(event: FirmRegistered, work: Work) -> None:
    """Store the firm as waiting for approval, confirm its registration, and notify the staff."""
    _store(work, event, "waiting")
    day = show_date(approval_expected_on(work.now), event.language)
    _notify(work, event, "firm_registered", day=day)
    registrars = [capacities.new_work("firm_registrar")]
    values = {"firm": event.name, "link": links.operator("/foretak")}
    queue_message(work, "firm_waiting", registrars, lambda _: values)


def on_firm_approved(event: FirmApproved, work: Work) -> None:
    """Store the approval and notify the firm, including the registrar's note."""
    _store(work, event, "approved")
    more = {"note": event.note, "link": links.contractor()}
    _notify(work, event, "firm_approved", _who_registered(event), **more)


def on_firm_rejected(event: FirmRejected, work: Work) -> None:
    """Store the rejection and notify the firm of the reason."""
    _store(work, event, "rejected")
    _notify(work, event, "firm_rejected", _who_registered(event), reason=event.reason)


def on_firm_suspended(event: FirmSuspended, work: Work) -> None:
    """Store the suspension and notify the firm of the reason."""
    _store(work, event, "suspended")
    _notify(work, event, "firm_suspended", reason=event.reason)


def on_suspension_lifted(event: SuspensionLifted, work: Work) -> None:
    """Store the firm as approved again, and notify it."""
    _store(work, event, "approved")
    _notify(work, event, "suspension_lifted", link=links.contractor())


def on_firm_changed(event: FirmChanged, work: Work) -> None:
    """Store the firm's new name, address or status, without a notification."""
    _store(work, event, event.status)


def on_firm_address_replaced(event: FirmAddressReplaced, work: Work) -> None:
    """Notify the firm's former address, in case the change was made without authority."""
    former = Recipient(f"former:{event.firm_id}", event.language, event.email)
    values = {"firm": event.firm_name, "address": event.new_email}
    link = links.contractor("/foretaket")
    queue_message(work, "firm_address_replaced", [former], lambda _: {**values, "link": link})


def on_firm_merged(event: FirmMerged, work: Work) -> None:
    """Mark the old firm as merged, move its seminar sign-ups and webhooks to the surviving firm,
    and notify both.
    """
    _store_status(work, event, "merged")
    into = {
        "firm_id": event.into,
        "firm_name": event.into_name,
        "firm_orgnr": event.into_orgnr,
    }
    seminars.hand_over(work.session, work.actor.utility, event.firm_id, into)
    webhooks.hand_over(work.session, work.actor.utility, event.firm_id, event.into)
    values = {
        "gone": event.name,
        "gone_orgnr": format_orgnr(event.orgnr),
        "firm": event.into_name,
        "orgnr": format_orgnr(event.into_orgnr),
    }
    survivor = Recipient(f"firm:{event.into}", event.language, event.emails.post)
    queue_message(work, "firm_merged", [survivor, capacities.firm(event.firm_id)], lambda _: values)


def on_firm_name_decided(event: FirmNameDecided, work: Work) -> None:
    """Notify the firm of the decision on its name change, with the reason if refused."""
    refused = {"wanted": event.wanted, "reason": event.reason} if event.state == "refused" else {}
    values = {"firm": event.name, **refused}
    queue_message(
        work, f"firm_name_{event.state}", [capacities.firm(event.firm_id)], lambda _: values
    )


def on_firm_professions_decided(event: FirmProfessionsDecided, work: Work) -> None:
    """Notify the firm of the decision on its professions, with the reason if refused."""
    refused = {"reason": event.reason} if event.state == "refused" else {}
    queue_message(
        work,
        f"firm_professions_{event.state}",
        [capacities.firm(event.firm_id)],
        lambda language: {
            "professions": ", ".join(each.title[language] for each in event.wanted),
            **refused,
        },
    )


def _notify(
    work: Work, event: _Judged, key: str, people: Sequence[Capacity] = (), **more: str
) -> None:
    """Notify the given people, and the firm's own address unless one of them has it."""
    values = {"firm": event.name, "orgnr": format_orgnr(event.orgnr), **more}
    queue_message(work, key, [*people, capacities.firm(event.firm_id)], lambda _: values)


def _who_registered(event: FirmApproved | FirmRejected) -> list[Capacity]:
    """Return the firm's administrators, who expect an answer but may not read its shared
    mailbox.
    """
    return [
        Capacity(person_id=each, firm_id=event.firm_id, roles=("firm_admin",))
        for each in event.administrators
    ]


def _store(work: Work, event: _Judged | FirmChanged, status: str) -> None:
    """Store the firm's contact details and status at the event's utility."""
    facts: dict[str, Any] = {
        "utility": work.actor.utility,
        "firm_id": event.firm_id,
        "revision": event.revision,
        "orgnr": event.orgnr,
        "name": event.name,
        "email": event.emails.post,
    }
    if isinstance(event, FirmRegistered | FirmApproved | FirmChanged):
        facts["professions"] = event.professions
    contacts.upsert_firm(work.session, facts, event.language)
    _store_status(work, event, status)


def _store_status(work: Work, event: _Judged | FirmChanged | FirmMerged, status: str) -> None:
    facts = {
        "utility": work.actor.utility,
        "firm_id": event.firm_id,
        "revision": event.revision,
        "status": status,
    }
    contacts.upsert(work.session, FirmStanding, facts)
