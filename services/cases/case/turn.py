"""Derives who must act on a case, and by when, from the facts that the case stores.

Nothing else writes `waiting_on`, `due_at`, `due_kind` or `order_task`. They exist so that lists can
filter and sort on them.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from services.cases.case.guarded import GuardedCase
from services.cases.contract.types.enums import DueKind, FirmTask, Status, WaitingOn
from services.cases.domain import lifecycle
from services.cases.domain.deadlines import check_expected_by
from services.cases.domain.endings import Ending, EndingKind
from services.cases.domain.transitions.base import APPROVED, BUILDING, TO_BE_BUILT, Transition
from services.cases.model import Case
from services.cases.store import letters
from services.chassis.norway import end_of_day

_REPORTED = ("completion_reported", "documentation_returned")
_TIME_AFTER_REFUSAL = timedelta(weeks=3)
"""How long work can be held by a refused dispensation before the queue marks it as late."""


class Turn(NamedTuple):
    waiting_on: WaitingOn
    due_kind: DueKind | None = None
    due_at: datetime | None = None


def update(case: GuardedCase) -> None:
    """Store the turn. Call it after changing a fact that it follows from; it is safe to repeat."""
    row = case.row
    _drop_settled_deadlines(row)
    row.waiting_on, row.due_kind, row.due_at = _derive(case)
    row.order_task = _order_task(case)
    if row.waiting_on != "utility":
        row.estimated_by = None
    if row.ending and row.ending.kind == "not_accepted":
        row.stage = "not_accepted"
    elif row.stage == "not_accepted":
        row.stage = None


def record_ending(row: Case, target: Status, kind: EndingKind) -> None:
    """Store or remove the ending of a case whose work is about to get the status `target`."""
    if target == "closed" and row.work_status != "closed":
        row.ending = Ending(kind=kind, status_before=row.work_status)
    elif target not in ("closed", "appealed"):
        row.ending = None


def expect_check(row: Case, transition: Transition, at: datetime) -> None:
    """Give an expected date to documentation that awaits its check. The clock has stopped."""
    if row.status == "completion_reported" and row.waiting_on == "utility":
        row.expected_by = row.expected_by or check_expected_by(at)
    elif transition.clock == "untouched":
        row.expected_by = None


def _drop_settled_deadlines(row: Case) -> None:
    if row.status == "appealed":  # the case may return to its work
        return
    if row.status not in _REPORTED:
        row.documentation_due_at = None
    if row.status not in TO_BE_BUILT or row.stage == "held":
        row.work_due_at = row.chase_at = None


def _derive(case: GuardedCase) -> Turn:
    row = case.row
    side = lifecycle.waiting_on(row.lifecycle, row.status)
    if row.status in _REPORTED and row.documentation_due_at:
        return Turn("firm", "documentation", row.documentation_due_at)
    is_asked = row.status == "information_requested"
    if is_asked and (letter := letters.find_open(case.work.session, row.id)):
        return Turn(side, "reply", letter.due_at)
    return Turn(side) if side != "nobody" else next(_reasons_to_wait(case), Turn("nobody"))


def _reasons_to_wait(case: GuardedCase) -> Iterator[Turn]:
    """Yield, most urgent first, what a case waits for in a status that needs nobody's action."""
    row = case.row
    if row.is_ex_officio and row.expected_by and row.status != "closed":
        yield Turn(
            "utility" if row.expected_by <= case.work.now else "nobody",
            "compliance",
            row.expected_by,
        )
    if row.asked_at:
        yield Turn("utility", "question", row.asked_at)
    if row.status in TO_BE_BUILT and case.after_approval.needs_fixing:
        yield Turn("firm", "correction", row.work_due_at)
    if row.status in TO_BE_BUILT and (since := case.after_approval.redelivered_at):
        yield Turn("utility", "redelivery", since)
    if refusal := row.unsettled_refusal:
        yield Turn("utility", "refusal", refusal.at + _TIME_AFTER_REFUSAL)
    if row.decision and (notice := row.decision.reversal) and notice.respond_by:
        yield Turn("utility", "reversal", end_of_day(notice.respond_by))
    if row.work_due_at:
        yield Turn("firm", "work", row.work_due_at)


def _order_task(case: GuardedCase) -> FirmTask | None:
    if case.row.status not in (*APPROVED, *BUILDING) or case.row.stage == "held":
        return None
    placed = case.after_approval.list_orders()
    if any(each.status == "postponed" or each.is_missed(case.work.now) for each in placed):
        return "new_time"
    confirmed = (each for each in placed if each.status in ("accepted", "planned"))
    return "warn_neighbours" if any(each.details.is_told_by_firm for each in confirmed) else None
