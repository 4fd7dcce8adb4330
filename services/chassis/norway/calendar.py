"""Norwegian working days and day boundaries.

Deadlines are exclusive instants. A deadline on a given day is therefore the following midnight in
Oslo, which is 22:00 or 23:00 UTC.
"""

from __future__ import annotations

from calendar import monthrange
from collections.abc import Collection
from datetime import UTC, date, datetime, time, timedelta
from functools import cache

import holidays

from services.chassis.clock import OSLO

_DAY = timedelta(days=1)
_SATURDAY = 5

NEVER_CLOSED: Collection[date] = frozenset()
"""The default for `closed`: no non-working days other than weekends and public holidays."""


def is_public_holiday(day: date) -> bool:
    """Return whether the day is a Norwegian public holiday, such as Easter or 17 May."""
    return day in _public_holidays(day.year)


def is_working_day(day: date, closed: Collection[date] = NEVER_CLOSED) -> bool:
    """Return whether the day is a weekday that is neither a public holiday nor in `closed`."""
    return day.weekday() < _SATURDAY and not is_public_holiday(day) and day not in closed


def next_working_day(day: date, closed: Collection[date] = NEVER_CLOSED) -> date:
    """Return the first working day after `day`."""
    return add_working_days(day, 1, closed)


def add_working_days(day: date, count: int, closed: Collection[date] = NEVER_CLOSED) -> date:
    """Return the date `count` working days after `day`, or before it if `count` is negative.

    `day` itself is not counted and need not be a working day. A count of 0 returns `day`.
    """
    step = _DAY if count > 0 else -_DAY
    for _ in range(abs(count)):
        day += step
        while not is_working_day(day, closed):
            day += step
    return day


def push_to_working_day(day: date, closed: Collection[date] = NEVER_CLOSED) -> date:
    """Return `day` if it is a working day, otherwise the next working day.

    This is the rule for a time limit that ends on a weekend or a holiday.
    """
    return day if is_working_day(day, closed) else next_working_day(day, closed)


def add_weeks(day: date, weeks: int) -> date:
    """Return the same weekday `weeks` later, which is how time limits in weeks are counted."""
    return day + timedelta(weeks=weeks)


def working_days_between(first: date, last: date, closed: Collection[date] = NEVER_CLOSED) -> int:
    """Count the working days after `first` up to and including `last`; 0 if `last` is not later."""
    days = (first + timedelta(days=count) for count in range(1, (last - first).days + 1))
    return sum(is_working_day(day, closed) for day in days)


def add_months(day: date, months: int) -> date:
    """Return the same day of the month `months` later, clamped to the end of that month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def start_of_day(day: date) -> datetime:
    """Return the midnight in Oslo that starts the day, in UTC."""
    return at_local_time(day, time(0))


def end_of_day(day: date) -> datetime:
    """Return the midnight in Oslo that ends the day (an exclusive bound), in UTC."""
    return start_of_day(day + _DAY)


def at_local_time(day: date, wall: time) -> datetime:
    """Convert an Oslo date and wall-clock time to UTC.

    In the repeated hour at the end of summer time, the first occurrence is used.
    """
    return datetime.combine(day, wall, tzinfo=OSLO).astimezone(UTC)


@cache
def _public_holidays(year: int) -> frozenset[date]:
    return frozenset(holidays.country_holidays("NO", years=year))
