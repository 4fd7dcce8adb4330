"""The schedule of the weekly test alarm, in Oslo time."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, time, timedelta
from typing import Annotated

from pydantic import Field

from services.chassis.clock import OSLO
from services.chassis.norway.calendar import at_local_time

WEEK = timedelta(days=7)


@dataclass(frozen=True)
class WeeklyTest:
    """The weekday (1 is Monday) and hour of the weekly test alarm."""

    weekday: Annotated[int, Field(ge=1, le=7)]
    hour: Annotated[int, Field(ge=0, le=23)]

    def latest(self, now: datetime) -> datetime:
        """Return the most recent scheduled time at or before `now`."""
        today = now.astimezone(OSLO).date()
        day = today - timedelta(days=(today.isoweekday() - self.weekday) % 7)
        at = at_local_time(day, time(self.hour))
        return at if at <= now else at_local_time(day - WEEK, time(self.hour))
