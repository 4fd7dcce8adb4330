"""Handlers for events from the documents service, which update file states and the timeline."""

from __future__ import annotations

from services.cases.case.locked import LockedCase
from services.cases.case.work_reports import await_documentation
from services.cases.case_rules import intake
from services.cases.catalogue.letter_texts import replace_document
from services.cases.contract.events.completion import DocumentationReturned, ReturnedPart
from services.cases.contract.events.decisions import DecisionReminded
from services.cases.contract.events.documents import DocumentPutIn
from services.cases.contract.types.deficiencies import MissingItem
from services.cases.deficiencies import letter as deficiency_letters
from services.cases.domain import lifecycle
from services.cases.domain.deadlines import answer_within
from services.cases.model import Letter
from services.cases.store import cases, completion, documents, identity, letters
from services.chassis.db.work import Work
from services.documents.contract.events import (
    DecisionUnopened,
    DocumentAccepted,
    DocumentPublished,
    DocumentRejected,
    DocumentUploaded,
    LetterIssued,
)


def on_document_uploaded(event: DocumentUploaded, work: Work) -> None:
    """Record an uploaded file; it can be submitted while it is still being inspected."""
    documents.upsert_from_event(work, event, "quarantined")


def on_document_accepted(event: DocumentAccepted, work: Work) -> None:
    """Record that a file passed inspection, and accept a notice that was waiting for that."""
    # Lock the case before the file, as submission does, so that one of the two sees the other.
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    documents.upsert_from_event(work, event, "accepted", media_type=event.media_type)
    if row is not None:
        intake.accept_if_ready(work, row)
        LockedCase(work, row).notify_plugins(event)


def on_document_rejected(event: DocumentRejected, work: Work) -> None:
    """Record a rejected file and, if it was already submitted, ask the firm for a replacement.

    In a draft the file blocks submission. In the final documentation it counts as missing again.
    """
    first_inspection = documents.is_quarantined(work.session, event.document_id)
    documents.upsert_from_event(work, event, "rejected", reason=event.reason)
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or row.submitted_at is None:
        return
    intake.accept_if_ready(work, row)  # never accepts: it leaves the notice to a caseworker
    case, document_id = LockedCase(work, row), event.document_id
    was_delivered = completion.remove_file(work.session, row.id, document_id)
    case.notify_plugins(event)
    if was_delivered:
        case.update_turn()
        case.note("reject_document", {"filename": event.filename, "reason": event.reason})
        return
    if first_inspection and row.status == "closed" and row.lifecycle == "notice":
        _return_documentation(case, event)
    sent_in = document_id in case.type.attachments(row.form) or letters.is_answered_with(
        work.session, row.id, document_id
    )
    if event.direction == "outgoing":  # a scan: the applicant cannot replace it
        return
    if not sent_in or letters.asks_to_replace(work.session, row.id, document_id):
        return
    if lifecycle.is_open(case.context, "reject_document"):
        _request_replacement(case, event)


def _return_documentation(case: LockedCase, event: DocumentRejected) -> None:
    """Remove the file from a closed notice's documentation, and reopen it if an item is now empty.

    Staff can accept, and so close, a notice of finished work while its files are being inspected.
    """
    session, row = case.work.session, case.row
    items = case.after_approval.checklist().items
    item = next((each for each in items if event.document_id in each.document_ids), None)
    if item is None:
        return
    delivery = completion.get_or_add(session, row.id, item.item)
    delivery.document_ids = [each for each in item.document_ids if each != event.document_id]
    case.note("reject_document", {"filename": event.filename, "reason": event.reason})
    if delivery.document_ids or not item.required:
        return
    language = identity.get_firm_language(session, row.firm_id, row.utility)
    delivery.status, delivery.checked_by = "returned", None
    delivery.reason = replace_document(event.filename, event.reason, language)
    case.apply("return_documentation", facts={"items": [item.label]})
    await_documentation(case, answer_within(case.work.now, case.type.definition.answer_weeks))
    parts = [ReturnedPart(label=item.label, reason=delivery.reason)]
    case.emit(DocumentationReturned, parts=parts, due_at=row.due_at)


def _request_replacement(case: LockedCase, event: DocumentRejected) -> None:
    """Request a replacement file in the open deficiency letter, or in a new minor one."""
    session, row = case.work.session, case.row
    letter = _open_or_new_letter(case)
    language = identity.get_firm_language(session, row.firm_id, row.utility)
    item = MissingItem(
        code="replace_document",
        reason="illegible",
        text=replace_document(event.filename, event.reason, language),
        target=event.document_id,
    )
    letters.add_items(session, letter, [item], case.step_of)
    facts = {"letter": letter.number, "filename": event.filename, "reason": event.reason}
    case.apply("reject_document", facts=facts)
    deficiency_letters.publish(case, letter, letters.list_items(session, letter))


def _open_or_new_letter(case: LockedCase) -> Letter:
    """Return the open letter or a new one, with at least the case type's time to answer."""
    session, row, now = case.work.session, case.row, case.work.now
    asked_due_at = answer_within(now, case.type.definition.answer_weeks)
    letter = letters.find_open(session, row.id)
    if letter is None:
        letter = letters.add(session, row, "minor", asked_due_at, now)
    deficiency_letters.set_due(case, letter, max(letter.asked_due_at, asked_due_at))
    return letter


def on_document_published(event: DocumentPublished, work: Work) -> None:
    """Record once that the utility published a document, as an unread change for the firm."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or documents.is_published(work.session, event.document_id):
        return
    documents.upsert_from_event(work, event, "accepted", published=True)
    case = LockedCase(work, row)
    case.note("publish_document", {"document_id": event.document_id})
    case.emit(DocumentPutIn, document_id=event.document_id)


def on_letter_issued(event: LetterIssued, work: Work) -> None:
    """Add an issued letter to the case timeline, once.

    Receipts are not handled here: they are added to the timeline when the case is received.
    """
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or not documents.add_letter(work, event):
        return
    facts = {"letter": event.letter, "document_id": event.document_id, "title": event.title}
    case = LockedCase(work, row)
    case.note("issue_letter", facts)
    case.notify_plugins(event)


def on_decision_unopened(event: DecisionUnopened, work: Work) -> None:
    """Publish the reminder of an unopened decision, with the case's current firm and contact."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is not None:
        LockedCase(work, row).emit(DecisionReminded, issued_at=event.issued_at)
