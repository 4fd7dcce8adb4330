"""Everything that belongs in a case's journal, rebuilt from the case's rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import get_args

from services.cases.case import records, step_records
from services.cases.case.locked import LockedCase
from services.cases.contract.types.records import CaseRecord, RecordSubject
from services.cases.journal import store
from services.cases.model import CaseHistory
from services.cases.store import cases, documents, duties, orders, submissions
from services.chassis.i18n import LANGUAGES, show_datetime

_COVERED_BY_ACCEPTANCE = {"deliver_completion", "approve_documentation", "return_documentation"}
"""Actions that the system takes as part of accepting a notice of finished work."""
_WITH_OWN_ENTRY = {
    *get_args(RecordSubject),
    "correct_decision",
    "close_unanswered",
    "reject_document",
}
"""Actions whose reason is in a record or a letter."""


def list_records(case: LockedCase) -> list[CaseRecord]:
    """List all the case's records, oldest first."""
    session, case_id = case.work.session, case.row.id
    history = cases.list_history(session, case_id)
    ordered = {step.facts.get("order") for step in history if step.action == "order_work"}
    urgent = [each for each in orders.list_of_case(session, case_id) if each.number not in ordered]
    messages = [x for x in store.list_messages(session, case_id) if x.kind != "internal_note"]
    found = [
        *_submissions(case),
        *map(records.of_message, messages),
        *_steps(case, history),
        *step_records.of_steps(session, [x for x in history if x.action in step_records.ACTIONS]),
        *map(step_records.of_urgent_order, urgent),
        *(step_records.of_opinion(x) for x in store.list_opinions(session, case_id) if x.answer),
    ]
    for previous in store.list_previous_firms(session, case_id):
        firm = previous.firm_id, previous.snapshot.firm.name
        found = [
            records.with_firm(each, *firm) if each.at < previous.until else each for each in found
        ]
    return sorted(found, key=lambda each: each.at)


def collect_notes(case: LockedCase) -> list[CaseRecord]:
    """Return one record with the texts that have no entry of their own, if there are any."""
    notes = sorted((at, by, text) for at, by, text in _notes(case) if at and text)
    if not notes:
        return []
    rows = [
        records.row({each: f"{show_datetime(at, each)} {by}" for each in LANGUAGES}, text)
        for at, by, text in notes
    ]
    at = notes[-1][0]
    source = f"notes:{len(notes)}:{at.timestamp():.0f}"
    return [CaseRecord(source=source, subject="notes", incoming=False, at=at, rows=rows)]


def _notes(case: LockedCase) -> Iterator[tuple[datetime | None, str, str]]:
    session, case_id = case.work.session, case.row.id
    for message in store.list_messages(session, case_id):
        if message.kind == "internal_note":
            yield message.at, message.by_name, message.text
    for opinion in store.list_opinions(session, case_id):
        if not opinion.answer:
            yield opinion.asked_at, opinion.asked_by.name, opinion.question
    for step in cases.list_history(session, case_id):
        if step.action not in _WITH_OWN_ENTRY:
            yield step.at, step.by_name, step.facts.get("reason", "")
    for item in store.list_deliveries(session, case_id):
        yield item.delivered_at, item.delivered_by.name if item.delivered_by else "", item.text
    for request in store.list_takeovers(session, case_id):
        yield request.asked_at, request.asked_by.name, request.reason
        yield (
            request.settled_at,
            request.settled_by.name if request.settled_by else "",
            request.answer,
        )


def _submissions(case: LockedCase) -> Iterator[CaseRecord]:
    session, case_id = case.work.session, case.row.id
    items = store.list_items(session, case_id)
    for sent in submissions.list_versions(session, case_id):
        if sent.corrects:  # its history entry is the record
            continue
        if sent.version == 1:
            found = documents.find(session, case_id, case.type.attachments(sent.form))
            files = {document_id: each.filename for document_id, each in found.items()}
            yield records.of_application(sent, case.type, files)
            continue
        # An item stores only its latest answer, which must not be attributed to an earlier one.
        answered = [
            item for item in items if item.number in sent.items and item.answered_at == sent.at
        ]
        enclosed = [*(each for item in answered for each in item.document_ids), *sent.beside]
        yield records.of_supplement(sent, case.type, answered, list(dict.fromkeys(enclosed)))


def _steps(case: LockedCase, history: Sequence[CaseHistory]) -> Iterator[CaseRecord]:
    for step in history:
        is_covered = step.by_audience == "system" and step.action in _COVERED_BY_ACCEPTANCE
        if step.action in records.RECORDED_ACTIONS and not is_covered:
            yield records.of_step(step, _text(case, step))


def _text(case: LockedCase, step: CaseHistory) -> str:
    """Return the text of a step that is stored outside the history, if it has not been replaced."""
    appeal = case.row.appeal
    if appeal and step.action == "appeal" and step.at == appeal.received_at:
        return appeal.text
    if appeal and step.at == appeal.settled_at:
        return appeal.reason
    if step.action == "answer_duty":
        answered = duties.list_of_case(case.work.session, case.row.id)
        return "\n".join(
            records.answer_of(duty) for duty in answered if duty.answered_at == step.at
        )
    return ""
