"""Events about deadlines: extensions, interim answers, reminders and lapsing approvals."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.events.case_event import CaseEvent


class CaseExtended(CaseEvent):
    """The utility gave a new date for its answer, with a reason."""

    expected_by: datetime
    reason: str


class InterimAnswerGiven(CaseEvent):
    """The case is undecided after a month, so the firm gets an expected date, if there is one
    (forvaltningsloven section 11 a).
    """

    received_at: datetime
    expected_by: datetime | None
    given_at: datetime
    is_appeal: bool = False


class LetterReminded(CaseEvent):
    """Reminder of an unanswered deficiency letter.

    Once overdue, `closes_after` is when the case may be closed.
    """

    letter: int
    when: Literal["before", "overdue"]
    due_at: datetime
    closes_after: datetime | None


class WorkStarted(CaseEvent):
    """The firm started the approved work, so the approval can no longer lapse."""


class WorkReminded(CaseEvent):
    """The work has passed its planned end, and must be reported as completed by `due_at`."""

    late: bool
    due_at: datetime


class LapseWarned(CaseEvent):
    """Warning that the approval will lapse unless work begins; published twice."""

    lapses_at: datetime


class CaseLapsed(CaseEvent):
    """The approval lapsed because the work did not start in time."""

    lapsed_at: datetime
