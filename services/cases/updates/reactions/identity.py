"""Identity: firms, people and utilities as cases needs them, and their names on running cases."""

from __future__ import annotations

from typing import Any

from services.cases.contract.types.parties import FirmRef
from services.cases.domain.roles import FIRM_WRITERS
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
    """The firm may send cases in."""
    _upsert_firm(event, work, "approved", professions=event.professions, language=event.language)


def on_firm_rejected(event: FirmRejected, work: Work) -> None:
    """The firm cannot send cases in, whatever its token still says."""
    _upsert_firm(event, work, "rejected", language=event.language)


def on_firm_suspended(event: FirmSuspended, work: Work) -> None:
    """The firm sends nothing in from now on, whatever its token still says."""
    _upsert_firm(event, work, "suspended")


def on_suspension_lifted(event: SuspensionLifted, work: Work) -> None:
    """The firm may send cases in again."""
    _upsert_firm(event, work, "approved")


def on_firm_changed(event: FirmChanged, work: Work) -> None:
    """Running cases show the firm's new name; those that ended keep the old."""
    language = {} if event.language is None else {"language": event.language}
    _upsert_firm(event, work, event.status, professions=event.professions, **language)


def on_firm_merged(event: FirmMerged, work: Work) -> None:
    """The firm's cases, and its part in others', go to the firm that took it over."""
    _upsert_firm(event, work, "merged")
    into = FirmRef(firm_id=event.into, name=event.into_name, orgnr=event.into_orgnr)
    identity.record_merger(work.session, work.actor.utility, event.firm_id, into)
    batches.begin(work, "firm", event.firm_id, work.actor.utility)


def _upsert_firm(event: FirmEvent, work: Work, status: str, **facts: Any) -> None:
    """What holds of the firm now; its cases follow when it is called something else."""
    session, utility = work.session, work.actor.utility
    before = identity.find_firm(session, event.firm_id, utility)
    known = (before.name, before.orgnr) if before else None
    facts |= {"name": event.name, "orgnr": event.orgnr, "status": status}
    news = identity.upsert_firm(session, event.firm_id, utility, event.revision, facts)
    if news and known != (event.name, event.orgnr):
        batches.begin(work, "firm", event.firm_id, utility)


def on_person_changed(event: PersonChanged, work: Work) -> None:
    """Running cases show the person's new name; a caseworker who has left is taken off them."""
    facts = {
        "name": event.name,
        "staff_of": event.staff_of,
        "staff_roles": event.staff_roles,
        "works_for": [
            f"{place.firm_id}@{place.utility}"
            for place in event.firms
            if not {*FIRM_WRITERS}.isdisjoint(place.roles)
        ],
        "active": event.active,
    }
    if identity.upsert_person(work.session, event.person_id, event.revision, facts):
        batches.begin(work, "person", event.person_id)


def on_person_erased(event: PersonErased, work: Work) -> None:
    """Nobody finds them by name any more; cases that were sent in keep the names they had."""
    nobody = {"name": "", "staff_of": [], "staff_roles": [], "works_for": [], "active": False}
    identity.upsert_person(work.session, event.person_id, event.revision, nobody)
    erasure.erase_person(work.session, event.person_id)
    inbox.forget(work.session, event.person_id)


def on_utility_configured(event: UtilityConfigured, work: Work) -> None:
    """A utility for training stays out of every count; no type is offered to nobody."""
    sequence = work.cause.sequence if work.cause else 0
    identity.upsert_utility(
        work.session,
        event.utility_id,
        sequence,
        training=event.training,
        professions=event.professions,
    )


def on_session_ended(event: SessionEnded, work: Work) -> None:
    """The session's service tokens are refused while they are still valid."""
    ended_sessions.end(work.session, event.session_id, work.now)


def on_practice_erased(event: PracticeErased, work: Work) -> None:
    """Nothing of it is kept but the trail."""
    practice.erase(work.session, event.utility_id)
