"""Deadline calculations for the utility, the firm and drafts. All deadlines are exclusive."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Literal

from pydantic import Field, model_validator

from services.chassis.clock import OSLO
from services.chassis.messages import Message
from services.chassis.norway import (
    LAST_DAY,
    add_months,
    add_weeks,
    add_working_days,
    end_of_day,
    push_to_working_day,
    start_of_day,
    working_days_between,
)

REMIND_WORKING_DAYS = 3
"""Working days before a deficiency letter's last day at which the firm is reminded."""
CLOSING_WORKING_DAYS = 10
"""Working days between the warning to the firm and the closing of an unanswered case."""
CHECK_WORKING_DAYS = 10
"""Working days within which the utility expects to check submitted final documentation."""
POST_WORKING_DAYS = 3
"""Working days that a letter is allowed in the post, which is delivered every other weekday."""
DRAFT_LIFETIME = timedelta(days=90)
"""How long a draft is retained after its last save."""
DRAFT_WARNING = timedelta(days=14)
"""How long before a draft expires the firm is warned."""
FAR_AHEAD = timedelta(weeks=12)
"""Dates further ahead than this need confirmation, because a wrong month or year is easy to
pick.
"""
SHORT_NOTICE_WORKING_DAYS = 3
"""An answer period shorter than this many working days needs confirmation, and gets no reminder."""
UNSENT_FILE_LIFETIME = timedelta(days=21)
"""Retention of files uploaded for an answer but not submitted; matches the usual answer period."""


class DeadlineRule(Message):
    """A processing deadline, in either calendar weeks or working days from receipt.

    A deadline on a weekend or holiday moves to the next working day.
    """

    weeks: int | None = Field(default=None, ge=1, le=52)
    working_days: int | None = Field(default=None, ge=1, le=250)

    @model_validator(mode="after")
    def _one_unit(self) -> DeadlineRule:
        if (self.weeks is None) == (self.working_days is None):
            raise ValueError("a deadline must be either in weeks or in working days")
        return self

    def last_day(self, first: date, added: int) -> date:
        """Return the period's last day, including `added` days, before adjusting for weekends and
        holidays.
        """
        if self.working_days is not None:
            return add_working_days(first, self.working_days + added)
        return add_weeks(first, self.weeks or 0) + timedelta(days=added)

    def days_between(self, first: date, last: date) -> int:
        """Count the days after `first` up to and including `last`, in working days if the rule uses
        them.
        """
        if self.working_days is not None:
            return working_days_between(first, last)
        return (last - first).days


Owner = Literal["utility", "firm", "nobody"]
"""The party whose response time is being counted.

`nobody` applies before receipt, after the case has ended, and while another body decides.
"""


@dataclass(frozen=True)
class Turn:
    """A period in which a case waited on one side; `until` is None for the current period."""

    owner: Owner
    since: datetime
    until: datetime | None = None
    resets: bool = False
    """Whether the clock restarts after this period, because of a major deficiency or the end of the
    case.
    """


@dataclass(frozen=True)
class Extension:
    """An extension of the processing deadline; `added` is in calendar or working days, like the
    rule.
    """

    at: datetime
    added: int


def expected_by(
    turns: Sequence[Turn], limit: DeadlineRule, extensions: Sequence[Extension] = ()
) -> datetime | None:
    """Return the utility's processing deadline; None while its clock is not running.

    A minor deficiency adds the days that the firm used. After a major deficiency, the clock
    restarts when the answer arrives (byggesak practice). A deadline on a weekend or holiday moves
    to the next working day.
    """
    last = last_day(turns, limit, extensions)
    return None if last is None else end_of_day(push_to_working_day(last))


def last_day(
    turns: Sequence[Turn], limit: DeadlineRule, extensions: Sequence[Extension] = ()
) -> date | None:
    """Return the last day of processing, before adjusting to a working day; None while the clock is
    stopped.
    """
    if not turns or turns[-1].owner != "utility" or turns[-1].until is not None:
        return None
    resets = [position for position, turn in enumerate(turns) if turn.resets]
    counted = turns[resets[-1] + 1 :] if resets else turns
    since = counted[0].since
    added = sum(_days_used(turn, limit) for turn in counted if turn.owner != "utility")
    added += sum(extension.added for extension in extensions if extension.at >= since)
    return limit.last_day(local_day(since), added)


def added_until(
    turns: Sequence[Turn], limit: DeadlineRule, extensions: Sequence[Extension], until: date
) -> int | None:
    """Return the days that an extension must add to move the deadline to `until`; None if that is
    not later.
    """
    last = last_day(turns, limit, extensions)
    if last is None or push_to_working_day(until) <= push_to_working_day(last):
        return None
    return limit.days_between(last, push_to_working_day(until))


def appeal_until(decided_at: datetime, weeks: int | None) -> datetime | None:
    """Return the appeal deadline (forvaltningsloven section 29: three weeks from notification)."""
    if weeks is None:
        return None
    return end_of_day(push_to_working_day(add_weeks(local_day(decided_at), weeks)))


def letter_arrives(sent_on: date) -> datetime:
    """Return the day on which a posted letter counts as having reached its recipient."""
    return start_of_day(add_working_days(sent_on, POST_WORKING_DAYS))


def answer_within(asked_at: datetime, weeks: int) -> datetime:
    """Return the default deadline for answering a deficiency letter."""
    return end_of_day(push_to_working_day(add_weeks(local_day(asked_at), weeks)))


def interim_due(received_at: datetime) -> datetime:
    """Return when an interim answer is sent, so that it arrives within a month (forvaltningsloven
    section 11 a).
    """
    return start_of_day(add_months(local_day(received_at), 1))


def remind_from(due_at: datetime) -> datetime:
    """Return when to remind a firm of a deficiency letter that is due at `due_at`."""
    last = local_day(due_at - timedelta(microseconds=1))
    return start_of_day(add_working_days(last, -REMIND_WORKING_DAYS))


def closes_after(told_at: datetime) -> datetime:
    """Return when an unanswered case may be closed, given when the firm was warned."""
    return end_of_day(add_working_days(local_day(told_at), CLOSING_WORKING_DAYS))


def work_overdue_at(last_activity: date, planned_end: date | None) -> datetime:
    """Return when to ask about work that has not been reported as completed.

    That is four weeks after its planned end or any later activity. Work without a planned end is
    assumed to take three months.
    """
    since = min(last_activity, LAST_DAY)
    end = min(max(planned_end, since), LAST_DAY) if planned_end else add_months(since, 3)
    return end_of_day(add_weeks(end, 4))


def lapses_at(decided_at: datetime, years: int | None) -> datetime | None:
    """Return when an unused approval lapses: at the end of its last day, or None for never."""
    return None if years is None else end_of_day(add_months(local_day(decided_at), 12 * years))


def lapse_warnings(lapses: datetime) -> tuple[datetime, datetime]:
    """Return the times of the two lapse warnings: three months and two weeks before the approval
    lapses.
    """
    day = local_day(lapses)
    return start_of_day(add_months(day, -3)), start_of_day(add_weeks(day, -2))


def lapses_after_warning(warned_at: datetime) -> datetime:
    """Return the earliest time that an approval may lapse after the last warning, in case it was
    sent late.
    """
    return start_of_day(add_weeks(local_day(warned_at), 2))


def draft_expires_at(edited_at: datetime, warned_at: datetime | None) -> datetime | None:
    """Return when a draft is deleted, at least two weeks after the warning; None if the firm has
    not been warned.
    """
    if warned_at is None:
        return None
    return max(edited_at + DRAFT_LIFETIME, warned_at + DRAFT_WARNING)


def local_day(instant: datetime) -> date:
    return instant.astimezone(OSLO).date()


def _days_used(turn: Turn, limit: DeadlineRule) -> int:
    """Count a finished period in whole Oslo days, so that daylight saving time has no effect."""
    if turn.until is None:
        return 0
    return limit.days_between(local_day(turn.since), local_day(turn.until))


def check_expected_by(submitted_at: datetime) -> datetime:
    """Return when the utility expects to have checked final documentation."""
    return end_of_day(add_working_days(local_day(submitted_at), CHECK_WORKING_DAYS))
