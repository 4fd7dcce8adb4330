"""When a text may wake somebody up, and when gathered news goes out.

Deadlines end at midnight and reminders follow them, so without this rule a phone on a bedside table
would ring then. Codes, calls to the duty officer and security notices are not held back.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from services.chassis.clock import OSLO
from services.chassis.norway.calendar import at_local_time, is_working_day


@dataclass(frozen=True)
class Daytime:
    """From one full hour (0-23) until another (1-24, exclusive) on Oslo's clocks, every day."""

    first: int
    last: int
    working_days_only: bool = False
    """Weekends and public holidays are one long night."""

    def begins_after(self, at: datetime) -> datetime | None:
        """When it begins next, in UTC; None when it is daytime."""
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
    """Seven o'clock on the next working day: what came until then is told at once."""
    return Daytime(7, 7, working_days_only=True).begins_after(at) or at
