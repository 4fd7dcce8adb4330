"""Handlers for the cases service's events: update case state and queue letters."""

from __future__ import annotations

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.events.drafts import FilesRemoved
from services.cases.contract.events.legacy_cases import LegacyCasesBrought
from services.cases.contract.events.life import CaseReceived
from services.chassis.db.work import Work
from services.documents.contract.events import DocumentsEntered
from services.documents.domain.letters_of_cases import letter_of, receipt_of
from services.documents.letters import issuing
from services.documents.store import cases, documents


def follow_case(event: CaseEvent, work: Work) -> None:
    """Update the case's read model: owner, parties and status."""
    cases.upsert_from_event(work.session, event, work.actor.utility)


def on_legacy_cases_brought(event: LegacyCasesBrought, work: Work) -> None:
    """Create read models for imported legacy cases, so that their files can be imported and
    read.
    """
    cases.upsert_imported(work.session, work.actor.utility, event.cases)


def on_files_sent(event: SentWithFiles, work: Work) -> None:
    """Mark the event's files as submitted and assign their journal numbers."""
    case = cases.upsert_from_event(work.session, event, work.actor.utility)
    sent_at = work.cause.at if work.cause else work.now
    is_new = documents.mark_sent(work.session, event.case_id, event.document_ids, sent_at)
    documents.mark_replaced(work.session, event.case_id, event.replaced)
    if is_new and case.is_received:
        cases.number_sent(work.session, event.case_id)
        work.emit(DocumentsEntered(case_id=event.case_id, document_ids=event.document_ids))


def on_files_removed(event: FilesRemoved, work: Work) -> None:
    """Soft-delete the event's unsubmitted files, for a periodic task to erase."""
    cases.upsert_from_event(work.session, event, work.actor.utility)
    documents.mark_removed(work.session, event.case_id, event.document_ids, work.now)


def on_case_received(event: CaseReceived, work: Work) -> None:
    """Open the case's journal with the form's files and issue a receipt to the firm."""
    documents.mark_sent(work.session, event.case_id, event.document_ids, event.received_at)
    case = cases.upsert_from_event(work.session, event, work.actor.utility)
    if not case.has_empty_journal:  # an earlier event already opened the journal
        cases.number_sent(work.session, event.case_id)
    issuing.issue_receipt(work, case, receipt_of(event, case.contact), event.revision)


def order_letter(event: CaseEvent, work: Work) -> None:
    """Queue the letter that the case event triggers, in the firm's language.

    The letter's enclosures become visible to the firm and enter the journal.
    """
    if isinstance(event, SentWithFiles) and event.document_ids:
        on_files_sent(event, work)
    case = cases.upsert_from_event(work.session, event, work.actor.utility)
    published_at = work.cause.at if work.cause else work.now
    files = documents.list_numbers(work.session, event.case_id)
    issuing.order(work, case, letter_of(event, published_at, case.contact, files), event.revision)
