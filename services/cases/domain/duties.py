"""Scheduling of permit obligations: their start, due dates and reminders."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import Status
from services.cases.domain.deadlines import remind_from
from services.cases.domain.transitions.base import APPROVED, BUILDING, TO_BE_BUILT
from services.chassis.norway import (
    LAST_DAY,
    add_months,
    add_weeks,
    end_of_day,
    push_to_working_day,
    start_of_day,
)

REMINDER_WEEKS = 4
"""Weeks of notice for a recurring obligation; a report or inspection takes longer to prepare than
an answer.
"""


def begins(terms: DutyTerms, before: Status, after: Status) -> bool:
    """Return whether a change of case status starts the obligation."""
    if terms.follows == "approval":
        return after in (TO_BE_BUILT if terms.is_the_work else APPROVED)
    return before in {*APPROVED, *BUILDING} and after in {"completion_reported", "closed"}


def first_day(terms: DutyTerms, begun: date, counted_from: date | None) -> date:
    """Return an obligation's first due date, not yet moved out of a weekend or holiday.

    The start is capped, because earlier releases stored form answers such as 9999-12-31, from which
    no later date can be computed.
    """
    since = min(max(begun, counted_from or begun), LAST_DAY)
    return add_weeks(add_months(since, terms.due_months), terms.due_weeks)


def due_at(day: date) -> datetime:
    """Return the end of `day`, or of the next working day if it is a weekend or holiday."""
    return end_of_day(push_to_working_day(day))


def remind_at(terms: DutyTerms, day: date) -> datetime:
    """Return when to remind the firm of an obligation that is due on `day`."""
    if terms.every_months is None:
        return remind_from(due_at(day))
    return start_of_day(add_weeks(day, -REMINDER_WEEKS))


def repeat_at(terms: DutyTerms, day: date) -> datetime | None:
    """Return when the next occurrence is created, if the one that is due on `day` is ignored."""
    if terms.every_months is None:
        return None
    following = remind_at(terms, add_months(day, terms.every_months))
    return max(following, due_at(day) + timedelta(days=1))
