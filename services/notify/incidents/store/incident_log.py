"""Queries for incident logs and for the pages sent about an incident."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Delivery
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact
from services.notify.incidents.model.incidents import Incident, IncidentEntry

PAGES = ("incident_page", "incidents_gathered", "test_alarm", "test_alarm_untaken")
"""The message keys of pages to the person on call. Handover requests are logged separately."""
WATER_KINDS = ("shut_off", "leave_off", "turn_on")


@dataclass(frozen=True)
class LoggedPage:
    """One page to a phone: a call, an SMS, or both."""

    phone: str
    at: datetime
    answered: bool | None
    """Whether the call was answered; None while unknown."""


def entries(session: Session, references: Collection[str]) -> Sequence[IncidentEntry]:
    """Return the log entries of these incidents, oldest first."""
    return session.scalars(
        select(IncidentEntry)
        .where(IncidentEntry.reference.in_(references))
        .order_by(IncidentEntry.at, IncidentEntry.id)
    ).all()


def photos(session: Session, references: Collection[str]) -> dict[str, IncidentEntry]:
    """Return the log entries of photos that have not been removed, by document id."""
    kept: dict[str, IncidentEntry] = {}
    for entry in entries(session, references):
        if entry.kind == "photo" and entry.photo:
            kept[entry.photo["document_id"]] = entry
        elif entry.kind in ("remove_photo", "photo_refused") and entry.photo:
            kept.pop(entry.photo["document_id"], None)
    return kept


def count_refused_photos(session: Session, reference: str, by: str) -> int:
    """Return the number of photos from `by` that failed inspection."""
    refused = select(func.count()).where(
        IncidentEntry.reference == reference,
        IncidentEntry.kind == "photo_refused",
        IncidentEntry.by_name == by,
    )
    return session.scalar(refused) or 0


def latest_water_entry(session: Session, references: Collection[str]) -> IncidentEntry | None:
    """Return the latest entry in these incidents' logs that says whether the water is off."""
    entries = (
        select(IncidentEntry)
        .where(IncidentEntry.reference.in_(references), IncidentEntry.kind.in_(WATER_KINDS))
        .order_by(IncidentEntry.at.desc(), IncidentEntry.id.desc())
    )
    return session.scalar(entries.limit(1))


def logged_pages(session: Session, incident: Incident) -> list[LoggedPage]:
    """Return the pages that were actually sent about an incident, oldest first."""
    sent = (
        select(Delivery.recipient, Delivery.created_at, Delivery.channel, Delivery.state)
        .where(
            Delivery.subject.in_({incident.reference, incident.called_with}),
            Delivery.message.in_(PAGES),
            Delivery.created_at >= incident.created_at,
            Delivery.sent_at.is_not(None),
        )
        .order_by(Delivery.created_at, Delivery.id)
    )
    states_by_page: defaultdict[tuple[str, datetime], dict[str, str]] = defaultdict(dict)
    for phone, at, channel, state in session.execute(sent):
        states_by_page[phone, at][channel] = state
    return [
        LoggedPage(phone, at, _answered(states)) for (phone, at), states in states_by_page.items()
    ]


def _answered(states: Mapping[str, str]) -> bool | None:
    """Return whether the call was answered. A delivered SMS does not count, as it may be unread."""
    return {"delivered": True, "failed": False}.get(states.get("call", ""))


def names_of(session: Session, utility: str, phones: Collection[str]) -> dict[str, str]:
    """Return the names of the utility's staff with these mobile numbers, by number."""
    found = select(Contact.mobile, Contact.name).where(
        Contact.mobile.in_(phones), contacts.is_staff(utility)
    )
    return {mobile: name for mobile, name in session.execute(found) if mobile}
