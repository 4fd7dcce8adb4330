"""Handlers for identity events, which update the read models and the names on open cases."""

from __future__ import annotations

from typing import Any

from services.cases.contract.events.reference_data import ReferenceDataChanged
from services.cases.contract.readers import FIRM_WRITERS
from services.cases.contract.types.parties import FirmRef
from services.cases.store import identity
from services.cases.updates import batches
from services.cases.updates.store import erasure, practice
from services.chassis.db import ended_sessions, inbox
from services.chassis.db.work import Work
from services.identity.contract.events.firms import (
    FirmApproved,
    FirmChanged,
    FirmMerged,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.practice import PracticeErased
from services.identity.contract.events.privacy import PersonErased
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.events.utilities import UtilityConfigured

FirmEvent = (
    FirmApproved | FirmChanged | FirmMerged | FirmRejected | FirmSuspended | SuspensionLifted
)


def on_firm_approved(event: FirmApproved, work: Work) -> None:
    """Record that the firm is approved and may submit cases."""
    _upsert_firm(event, work, "approved", professions=event.professions, language=event.language)


def on_firm_rejected(event: FirmRejected, work: Work) -> None:
    """Block a rejected firm from submitting, even with a token issued before the rejection."""
    _upsert_firm(event, work, "rejected", language=event.language)


def on_firm_suspended(event: FirmSuspended, work: Work) -> None:
    """Block a suspended firm from submitting, even with a token issued before the suspension."""
    _upsert_firm(event, work, "suspended")


def on_suspension_lifted(event: SuspensionLifted, work: Work) -> None:
    """Allow a previously suspended firm to submit cases again."""
    _upsert_firm(event, work, "approved")


def on_firm_changed(event: FirmChanged, work: Work) -> None:
    """Store a firm's new details. Open cases show the new name; ended cases retain the old."""
    language = {} if event.language is None else {"language": event.language}
    _upsert_firm(event, work, event.status, professions=event.professions, **language)


def on_firm_merged(event: FirmMerged, work: Work) -> None:
    """Move a merged firm's cases and party roles to the firm that took it over."""
    _upsert_firm(event, work, "merged")
    into = FirmRef(firm_id=event.into, name=event.into_name, orgnr=event.into_orgnr)
    identity.record_merger(work.session, work.actor.utility, event.firm_id, into)
    batches.begin(work, "firm", event.firm_id, work.actor.utility)


def _upsert_firm(event: FirmEvent, work: Work, status: str, **facts: Any) -> None:
    """Store the firm's details, and update its cases if its name or number changed."""
    session, utility = work.session, work.actor.utility
    before = identity.find_firm(session, event.firm_id, utility)
    known = (before.name, before.orgnr) if before else None
    facts |= {"name": event.name, "orgnr": event.orgnr, "status": status}
    is_newer = identity.upsert_firm(session, event.firm_id, utility, event.revision, facts)
    if is_newer and known != (event.name, event.orgnr):
        batches.begin(work, "firm", event.firm_id, utility)


def on_person_changed(event: PersonChanged, work: Work) -> None:
    """Store a person's name and rights."""
    facts = {
        "name": event.name,
        "posts": {each.utility: each.roles for each in event.posts},
        "works_for": [
            f"{firm_id}@{place.utility}"
            for place in event.firms
            if not {*FIRM_WRITERS}.isdisjoint(place.roles)
            for firm_id in (place.firm_id, *place.merged)
        ],
        "active": event.active,
    }
    _store_person(work, event, facts, event.successor_id)


def on_person_erased(event: PersonErased, work: Work) -> None:
    """Erase a person's data; submitted cases retain the names recorded on them."""
    _store_person(work, event, {"name": "", "posts": {}, "works_for": [], "active": False})
    erasure.erase_person(work.session, event.person_id)
    inbox.erase_payloads(work.session, event.person_id)


def _store_person(
    work: Work, event: PersonChanged | PersonErased, facts: dict[str, Any], successor_id: str = ""
) -> None:
    """Store the person, and release what they have lost the right to."""
    was_staff = identity.is_staff(work.session, event.person_id)
    if identity.upsert_person(work.session, event.person_id, event.revision, facts):
        batches.begin(work, "person", event.person_id, successor_id=successor_id)
        if was_staff or facts["posts"]:
            work.emit(ReferenceDataChanged(kind="staff"))


def on_utility_configured(event: UtilityConfigured, work: Work) -> None:
    """Store the settings of a utility that affect its cases."""
    sequence = work.cause.sequence if work.cause else 0
    had_fees = identity.uses(work.session, event.utility_id, "fees")
    identity.upsert_utility(
        work.session,
        event.utility_id,
        sequence,
        training=event.training,
        professions=event.professions,
        modules_off=event.modules_off,
        coordinate_system=event.coordinate_system,
        centre=event.centre.model_dump() if event.centre else None,
        **({} if had_fees else {"fees_since": work.now}),
    )
    work.emit(ReferenceDataChanged(kind="utility"))


def on_session_ended(event: SessionEnded, work: Work) -> None:
    """Revoke the service tokens of an ended session before they expire."""
    ended_sessions.end(work.session, event.session_id, work.now)


def on_practice_erased(event: PracticeErased, work: Work) -> None:
    """Erase all data of a practice utility except its audit log."""
    practice.erase(work.session, event.utility_id)
