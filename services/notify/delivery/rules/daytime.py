"""Quiet hours for SMS, and the time of the daily digest.

Deadlines end at midnight and reminders follow them, so without quiet hours SMS would arrive at
night. Codes, calls to the duty officer and security notices are never delayed.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from services.chassis.clock import OSLO
from services.chassis.norway.calendar import at_local_time, is_working_day


@dataclass(frozen=True)
class Daytime:
    """The daily period for sending SMS, in Oslo time: hour `first` (0-23) to `last` (1-24,
    exclusive).
    """

    first: int
    last: int
    working_days_only: bool = False
    """Whether weekends and public holidays are quiet all day."""

    def begins_after(self, at: datetime) -> datetime | None:
        """Return the next start of daytime in UTC, or None if `at` is within daytime."""
        wall = at.astimezone(OSLO)
        day = wall.date()
        if wall.hour >= self.first:
            if wall.hour < self.last and self._counts(day):
                return None
            day += timedelta(days=1)
        while not self._counts(day):
            day += timedelta(days=1)
        return at_local_time(day, time(self.first))

    def _counts(self, day: date) -> bool:
        return not self.working_days_only or is_working_day(day)


def next_digest(at: datetime) -> datetime:
    """Return the time of the next digest: the next 07:00 on a working day."""
    return Daytime(7, 7, working_days_only=True).begins_after(at) or at
