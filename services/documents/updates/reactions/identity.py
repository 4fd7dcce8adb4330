"""Handlers for the identity service's events: utilities, firms, erasure and ended sessions."""

from __future__ import annotations

from services.cases.contract.types.parties import FirmRef
from services.chassis.db import ended_sessions, inbox
from services.chassis.db.work import Work
from services.documents.contract.types import FirmDecision
from services.documents.files.store import uploads
from services.documents.letters import issuing
from services.documents.letters.brand import brand
from services.documents.letters.content import firm_decision
from services.documents.store import cases, letters, practice
from services.identity.contract.events.aggregates import FirmEvent
from services.identity.contract.events.firms import (
    FirmApproved,
    FirmChanged,
    FirmMerged,
    FirmRegistered,
    FirmRejected,
    FirmSuspended,
    SuspensionLifted,
)
from services.identity.contract.events.practice import PracticeErased
from services.identity.contract.events.privacy import PersonErased
from services.identity.contract.events.sessions import SessionEnded
from services.identity.contract.events.utilities import UtilityConfigured


def on_utility_configured(event: UtilityConfigured, work: Work) -> None:
    """Store the utility's name, letterhead and coordinate system, unless newer ones are stored."""
    facts = event.model_dump(mode="json", include={"name", "coordinate_system", "letterhead"})
    facts["letterhead"] = (facts["letterhead"] or {}) | brand(event.theme, event.logo) or None
    sequence = work.cause.sequence if work.cause else 0
    letters.upsert_utility(work.session, event.utility_id, sequence, **facts)


def on_firm_registered(event: FirmRegistered, work: Work) -> None:
    """Store the new firm's letter language."""
    _store_language(work, event, event.language)


def on_firm_changed(event: FirmChanged, work: Work) -> None:
    """Update the firm's letter language if the event includes one."""
    if event.language is not None:
        _store_language(work, event, event.language)


def on_firm_approved(event: FirmApproved, work: Work) -> None:
    """Store the firm's language and queue its approval letter."""
    _store_language(work, event, event.language)
    _order_letter(work, event, "approved", event.note)


def on_firm_rejected(event: FirmRejected, work: Work) -> None:
    """Store the firm's language and queue a rejection letter with the reason."""
    _store_language(work, event, event.language)
    _order_letter(work, event, "rejected", event.reason)


def on_firm_suspended(event: FirmSuspended, work: Work) -> None:
    """Store the firm's language and queue a suspension letter with the reason."""
    _store_language(work, event, event.language)
    _order_letter(work, event, "suspended", event.reason)


def on_suspension_lifted(event: SuspensionLifted, work: Work) -> None:
    """Store the firm's language and queue a letter saying that its suspension is lifted."""
    _store_language(work, event, event.language)
    _order_letter(work, event, "lifted", "")


def _store_language(work: Work, event: FirmEvent, language: str) -> None:
    utility = work.actor.utility
    letters.upsert_language(work.session, utility, event.firm_id, language, event.revision)


def _order_letter(work: Work, event: FirmEvent, decision: FirmDecision, text: str) -> None:
    """Queue a decision letter for the firm's folder, signed by the decision maker.

    Firms imported by the system get no letter, as no decision was made.
    """
    if work.cause is None or work.cause.actor.get("audience") == "system":
        return
    folder = cases.lock_folder(work.session, event.firm_id, work.actor.utility)
    firm = FirmRef(firm_id=event.firm_id, name=event.name, orgnr=event.orgnr)
    signed_by = work.cause.actor.get("name", "")
    content = firm_decision(firm, decision, text, signed_by=signed_by, dated=work.cause.at)
    issuing.order(work, folder, content, event.revision)


def on_firm_merged(event: FirmMerged, work: Work) -> None:
    """Transfer the merged firm's folder.

    Its cases are updated by the cases service's own events.
    """
    cases.move_folder(work.session, event.firm_id, event.into, work.actor.utility)


def on_person_erased(event: PersonErased, work: Work) -> None:
    """Erase the person's name from unfinished uploads, and their data from received events.

    Journal entries retain the name, as archiving rules require.
    """
    uploads.erase_uploader_name(work.session, event.person_id)
    inbox.erase_payloads(work.session, event.person_id)


def on_session_ended(event: SessionEnded, work: Work) -> None:
    """Reject the ended session's service tokens until they would have expired."""
    ended_sessions.end(work.session, event.session_id, work.now)


def on_practice_erased(event: PracticeErased, work: Work) -> None:
    """Erase all of a practice utility's data except its audit log."""
    practice.erase(work.session, event.utility_id, work.now)
