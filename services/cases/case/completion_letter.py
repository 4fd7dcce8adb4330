"""Orders the letter that shows the customer what the utility accepted when it closed the case."""

from __future__ import annotations

from datetime import datetime

from services.cases.case import letter_summary, work_reports
from services.cases.case.locked import LockedCase
from services.cases.contract.events.completion import (
    CompletionLetterOrdered,
    CompletionSummary,
    DutyDue,
    ReviewedItem,
)
from services.cases.contract.types.completion import ChecklistItem
from services.cases.domain.inspections import needs_reinspection
from services.cases.model import CaseHistory
from services.cases.store import cases, orders


def order(case: LockedCase, *, closed_by: str, closed_at: datetime | None = None) -> None:
    """Order the letter for a case that has closed, unless its work was never reported completed."""
    row, work, after = case.row, case.work, case.after_approval
    if row.completed_on is None:
        return
    row.completion_letter_at = work.now
    summary = CompletionSummary(
        completed_on=row.completed_on,
        closed_at=closed_at or work.now,
        closed_by=closed_by,
        items=[
            _reviewed(each)
            for each in after.checklist().items
            if each.status in {"approved", "delivered"}
        ],
        inspection_failed=needs_reinspection(orders.list_of_case(work.session, row.id)),
        duties=[
            DutyDue(label=each.terms.label, due_at=each.due_at)
            for each in after.duties
            if not each.answered_at
        ],
    )
    remark = work_reports.remark(case)
    case.emit(
        CompletionLetterOrdered,
        client=case.client,
        summary=summary,
        answers=letter_summary.answers(case),
        effects=[each for each in row.effects.current if not each.ends_permit],
        remark="" if row.withheld and row.withheld.hides_text(remark) else remark,
    )


def replace(case: LockedCase) -> None:
    """Order a new letter for a case that has one, after its answers were corrected."""
    row = case.row
    if row.is_completed and row.completion_letter_at:
        closing = cases.find_last_closing(case.work.session, row.id)
        if closing:
            order_after(case, closing)


def order_after(case: LockedCase, closing: CaseHistory) -> None:
    """Order the letter for an earlier closing.

    If the system closed the case on acceptance, the letter names any caseworker who accepted it.
    """
    step = closing
    if closing.by_audience == "system":
        steps = reversed(cases.list_history(case.work.session, case.row.id))
        step = next((each for each in steps if each.action == "accept_notice"), closing)
    closed_by = "" if step.by_audience == "system" else step.by_name
    order(case, closed_by=closed_by, closed_at=closing.at)


def _reviewed(item: ChecklistItem) -> ReviewedItem:
    """Classify an item. Automatic acceptance approves one without a reviewer."""
    if item.is_waived:
        return ReviewedItem(label=item.label, review="waived")
    is_reviewed = item.status == "approved" and item.checked_by is not None
    return ReviewedItem(label=item.label, review="approved" if is_reviewed else "received")
