"""Duties that follow a permit: when one begins, is due, is reminded of, and comes again."""

from __future__ import annotations

from datetime import date, datetime

from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import Status
from services.cases.domain.deadlines import remind_from
from services.cases.domain.rows.row import APPROVED, BUILDING
from services.chassis.norway import (
    LAST_DAY,
    add_months,
    add_weeks,
    end_of_day,
    push_to_working_day,
    start_of_day,
)

WEEKS_AHEAD = 4
"""A report or a control is prepared for longer than a letter is answered."""


def begins(terms: DutyTerms, before: Status, after: Status) -> bool:
    """True when the case comes to what the duty follows from."""
    if terms.follows == "approval":
        return after in APPROVED
    return before in {*APPROVED, *BUILDING} and after in {"completion_reported", "closed"}


def first_day(terms: DutyTerms, begun: date, counted_from: date | None) -> date:
    """Return the first due date, not yet moved out of a weekend or holiday.

    Earlier releases stored answers such as 9999-12-31, from which no later date can be computed.
    """
    since = min(max(begun, counted_from or begun), LAST_DAY)
    return add_weeks(add_months(since, terms.due_months), terms.due_weeks)


def due_at(day: date) -> datetime:
    """The end of that day, or of the next on which people work."""
    return end_of_day(push_to_working_day(day))


def remind_at(terms: DutyTerms, day: date) -> datetime:
    """When the firm is reminded of a duty with that last day."""
    if terms.every_months is None:
        return remind_from(due_at(day))
    return start_of_day(add_weeks(day, -WEEKS_AHEAD))
