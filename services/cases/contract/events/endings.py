"""Events about closing and reopening cases."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events.case_event import CaseEvent


class CaseClosed(CaseEvent):
    """The case was closed and needs no further action."""

    reason: str
    completed: bool = False
    """Whether the firm had reported the work as completed, so that a completion letter follows."""


class CaseClosedUnanswered(CaseEvent):
    """The case was closed because a deficiency letter went unanswered; a new application is
    needed.
    """

    letter: int
    asked_at: datetime
    due_at: datetime
    closed_at: datetime
    reason: str


class CaseReopened(CaseEvent):
    """A manager at the utility reopened a closed case."""

    reason: str
