"""A week as pages show it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Self

from services.cases.contract.types.calendar import CalendarEntry
from services.chassis import clock

WORKING_DAYS = 5
_WEEK = timedelta(days=7)


@dataclass(frozen=True)
class Week:
    """From Monday to Sunday."""

    monday: date

    @classmethod
    def of(cls, day: date | None) -> Self:
        """The one with that day in it, or this one."""
        day = day or clock.today()
        return cls(day - timedelta(days=day.weekday()))

    @property
    def days(self) -> list[date]:
        """All seven."""
        return [self.monday + timedelta(days=count) for count in range(7)]

    @property
    def sunday(self) -> date:
        """The last."""
        return self.days[-1]

    @property
    def number(self) -> int:
        """As ISO 8601 counts."""
        return self.monday.isocalendar().week

    @property
    def before(self) -> date:
        """Where the week before begins."""
        return self.monday - _WEEK

    @property
    def after(self) -> date:
        """Where the next one begins."""
        return self.monday + _WEEK


def by_day(week: Week, entries: Iterable[CalendarEntry]) -> list[tuple[date, list[CalendarEntry]]]:
    """Each working day, and the weekend when something happens."""
    days: dict[date, list[CalendarEntry]] = {day: [] for day in week.days}
    for entry in entries:
        days[entry.day].append(entry)
    return [(day, found) for day, found in days.items() if found or day.weekday() < WORKING_DAYS]
