"""The periodic task that publishes what earlier releases left out of the journal."""

from __future__ import annotations

from collections.abc import Iterator

from services.cases.case import records
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.journal import JournalRestated
from services.cases.contract.types.records import CaseRecord
from services.cases.journal import store
from services.cases.model import CaseHistory
from services.cases.store import cases, documents, duties, submissions
from services.chassis.db.work import Work

_COVERED_BY_ACCEPTANCE = {"deliver_completion", "approve_documentation", "return_documentation"}
"""Actions that the system takes as part of accepting a notice of finished work."""


def restate_journals(work: Work) -> int:
    """Publish the application, answers, messages and outcomes of a batch of older cases."""
    rows = store.take_backlog(work.session)
    for row in rows:
        case = lock_as_system(work, row)
        messages = map(records.of_message, store.list_messages(work.session, row.id))
        found = [*_submissions(case), *messages, *_steps(case)]
        for previous in store.list_previous_firms(work.session, row.id):
            firm = previous.firm_id, previous.snapshot.firm.name
            found = [
                records.with_firm(each, *firm) if each.at < previous.until else each
                for each in found
            ]
        case.emit(JournalRestated, records=sorted(found, key=lambda each: each.at))
    return len(rows)


def _submissions(case: LockedCase) -> Iterator[CaseRecord]:
    session, case_id = case.work.session, case.row.id
    items = store.list_items(session, case_id)
    for sent in submissions.list_versions(session, case_id):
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


def _steps(case: LockedCase) -> Iterator[CaseRecord]:
    for step in cases.list_history(case.work.session, case.row.id):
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
