"""Identity: who sends letters, in which language firms read them, and who may no longer call."""

from __future__ import annotations

from services.cases.contract.types.parties import FirmRef
from services.chassis.db import ended_sessions, inbox
from services.chassis.db.work import Work
from services.documents.contract.types import FirmDecision
from services.documents.domain.letter_content import firm_decision
from services.documents.files.store import uploads
from services.documents.letters import issuing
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
    """The sender of letters, and what surveys are delivered in.

    The event's place in its sequence tells old from new.
    """
    facts = {"name": event.name, "coordinate_system": event.coordinate_system}
    sequence = work.cause.sequence if work.cause else 0
    letters.upsert_utility(work.session, event.utility_id, sequence, **facts)


def on_firm_registered(event: FirmRegistered, work: Work) -> None:
    """The language it reads."""
    letters.upsert_language(work.session, event.firm_id, event.language, event.revision)


def on_firm_changed(event: FirmChanged, work: Work) -> None:
    """Perhaps the language it reads."""
    if event.language is not None:
        letters.upsert_language(work.session, event.firm_id, event.language, event.revision)


def on_firm_approved(event: FirmApproved, work: Work) -> None:
    """Its first letter says so."""
    letters.upsert_language(work.session, event.firm_id, event.language, event.revision)
    _order_letter(work, event, "approved", event.note)


def on_firm_rejected(event: FirmRejected, work: Work) -> None:
    """The letter says why."""
    letters.upsert_language(work.session, event.firm_id, event.language, event.revision)
    _order_letter(work, event, "rejected", event.reason)


def on_firm_suspended(event: FirmSuspended, work: Work) -> None:
    """The letter says why."""
    letters.upsert_language(work.session, event.firm_id, event.language, event.revision)
    _order_letter(work, event, "suspended", event.reason)


def on_suspension_lifted(event: SuspensionLifted, work: Work) -> None:
    """The letter says that the firm may go on."""
    letters.upsert_language(work.session, event.firm_id, event.language, event.revision)
    _order_letter(work, event, "lifted", "")


def _order_letter(work: Work, event: FirmEvent, decision: FirmDecision, words: str) -> None:
    """Into the firm's own folder, signed by whoever decided.

    A firm the system brought in, known from before, was not decided about and gets none.
    """
    if work.cause is None or work.cause.actor.get("audience") == "system":
        return
    folder = cases.lock_folder(work.session, event.firm_id, work.actor.utility)
    firm = FirmRef(firm_id=event.firm_id, name=event.name, orgnr=event.orgnr)
    signed_by = work.cause.actor.get("name", "")
    content = firm_decision(firm, decision, words, signed_by=signed_by, dated=work.cause.at)
    issuing.order(work, folder, content, event.revision)


def on_firm_merged(event: FirmMerged, work: Work) -> None:
    """Its own folder is the other's; its cases follow what cases publishes of each."""
    cases.move_folder(work.session, event.firm_id, event.into, work.actor.utility)


def on_person_erased(event: PersonErased, work: Work) -> None:
    """Uploads that never became documents lose the name; the journal keeps it, as the archive must.

    What was received about the person is emptied too.
    """
    uploads.forget_uploader(work.session, event.person_id)
    inbox.forget(work.session, event.person_id)


def on_session_ended(event: SessionEnded, work: Work) -> None:
    """Its service tokens are refused while one of them could still live."""
    ended_sessions.end(work.session, event.session_id, work.now)


def on_practice_erased(event: PracticeErased, work: Work) -> None:
    """Nothing of it is kept but the trail."""
    practice.erase(work.session, event.utility_id, work.now)
