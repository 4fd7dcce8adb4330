"""Lead times: how far in advance a work order must be placed."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime, time, timedelta

from pydantic import BaseModel, ConfigDict, Field

from services.chassis.clock import OSLO
from services.chassis.norway.calendar import (
    NEVER_CLOSED,
    add_working_days,
    at_local_time,
    next_working_day,
    push_to_working_day,
)
from services.chassis.norway.clock_time import ClockTime


class LeadTime(BaseModel):
    """A lead time: order before `cutoff`, `working_days` working days before the wanted day.

    The default is Bergen's rule, 10:00 three working days before: Friday must be ordered by
    Tuesday, and Monday by Wednesday. Large shut-offs and holidays may require more days.
    """

    model_config = ConfigDict(frozen=True, hide_input_in_errors=True)

    working_days: int = Field(default=3, ge=0, le=60)
    cutoff: ClockTime = time(10)

    def deadline(self, wanted: date, closed: Collection[date] = NEVER_CLOSED) -> datetime:
        """Return the exclusive deadline, in UTC, for ordering work on the wanted day."""
        day = add_working_days(wanted, -self.working_days, closed)
        return at_local_time(day, self.cutoff)

    def is_in_time(
        self, wanted: date, ordered_at: datetime, closed: Collection[date] = NEVER_CLOSED
    ) -> bool:
        """Return whether an order placed at `ordered_at` is in time for the wanted day."""
        return ordered_at < self.deadline(wanted, closed)

    def earliest_day(self, ordered_at: datetime, closed: Collection[date] = NEVER_CLOSED) -> date:
        """Return the earliest working day that an order placed at `ordered_at` may request."""
        arrived = ordered_at.astimezone(OSLO).date()
        day = push_to_working_day(arrived + timedelta(days=self.working_days), closed)
        while not self.is_in_time(day, ordered_at, closed):
            day = next_working_day(day, closed)
        return day


def order_deadline(
    wanted: date,
    *,
    working_days: int = 3,
    cutoff: time = time(10),
    closed: Collection[date] = NEVER_CLOSED,
) -> datetime:
    """Return the exclusive deadline, in UTC, for ordering work on the wanted day."""
    return LeadTime(working_days=working_days, cutoff=cutoff).deadline(wanted, closed)
