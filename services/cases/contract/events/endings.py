"""Events about closing and reopening cases."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events.case_event import CaseEvent


class CaseClosed(CaseEvent):
    """The case was closed and needs no further action."""

    reason: str
    completed: bool = False
    """Whether the firm had reported the work as completed, so that a completion letter follows."""
    water_off_after: str = ""
    """For a fulfilled repair order, the incident after which the water is still off."""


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
    """The utility reopened a closed case or an accepted notice."""

    reason: str
    acceptance_undone: bool = False
    """Whether a notice's acceptance no longer applies, so that the work may not start."""
    report_undone: bool = False
    """Whether only a report of the work's start or completion was undone."""
    fee_credited: bool = False
