"""The progress indicator on a case page."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

from services.cases.contract.types.case import CaseView, TimelineEntry
from services.cases.contract.types.enums import Status

State = Literal["done", "now", "ahead"]
STEPS = ("sent", "handled", "decided", "work", "finished")
_STEP_OF_STATUS: dict[Status, int] = {
    "submitted": 0,
    "received": 0,
    "approved": 3,
    "approved_with_conditions": 3,
    "under_construction": 3,
    "completion_reported": 3,
    "documentation_returned": 3,
    "closed": 5,
}
"""The progress step of each status. Other statuses belong to the `handled` step."""
HANDLED = ("received", "in_progress", "information_requested", "supplemented", "awaiting_approval")
ENDED: list[Status] = ["closed", "closed_unanswered", "withdrawn", "lapsed", "dismissed", "refused"]
_ENDED_EARLY: frozenset[Status] = frozenset(
    {"refused", "dismissed", "withdrawn", "lapsed", "closed_unanswered"}
)
_BUILT: frozenset[Status] = frozenset(
    {"under_construction", "completion_reported", "documentation_returned"}
)
_APPROVED = _BUILT | {"approved", "approved_with_conditions"}


def has_work(case: CaseView) -> bool:
    """Return whether the firm orders, documents and reports work once the case is approved."""
    return case.approval is not None and case.approval.has_work


def progress_steps(case: CaseView, timeline: Sequence[TimelineEntry]) -> list[tuple[str, State]]:
    """Return each progress step and its state. Empty if the case has no work or ended early."""
    if not has_work(case) or case.status in _ENDED_EARLY or not case.submitted_at:
        return []
    if case.status == "closed" and _BUILT.isdisjoint(_statuses(timeline)):
        return []
    at = _STEP_OF_STATUS.get(case.status, 1)
    return [
        (step, "done" if place < at else "now" if place == at else "ahead")
        for place, step in enumerate(STEPS)
    ]


def is_closed_unapproved(case: CaseView, timeline: Sequence[TimelineEntry]) -> bool:
    """Return whether a notice of work was closed without being accepted, so work may not start.

    False for a case imported as closed, because its acceptance is unknown.
    """
    awaited = case.status == "closed" and case.case_class == "notice" and has_work(case)
    closings = [entry.action for entry in _since_opened(timeline) if entry.status == "closed"]
    was_closed_here = "bring_over" not in closings
    never_accepted = awaited and was_closed_here and _APPROVED.isdisjoint(_statuses(timeline))
    return never_accepted or case.stage == "not_accepted"


def _statuses(timeline: Sequence[TimelineEntry]) -> set[Status]:
    return {entry.status for entry in _since_opened(timeline)}


def _since_opened(timeline: Sequence[TimelineEntry]) -> Sequence[TimelineEntry]:
    """Return the timeline since the case was last reopened."""
    again = [at for at, entry in enumerate(timeline) if entry.action in {"reopen", "reopen_notice"}]
    return timeline[again[-1] if again else 0 :]
