"""Week views for calendar pages."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Self

from services.cases.contract.types.calendar import CalendarEntry
from services.cases.contract.types.orders import OrderView
from services.chassis import clock

WORKING_DAYS = 5
_WEEK = timedelta(days=7)


@dataclass(frozen=True)
class Week:
    """A calendar week, Monday to Sunday."""

    monday: date

    @classmethod
    def of(cls, day: date | None) -> Self:
        """Return the week that contains `day`, or the current week if `day` is None."""
        day = day or clock.today()
        return cls(day - timedelta(days=day.weekday()))

    @property
    def days(self) -> list[date]:
        """The seven dates of the week."""
        return [self.monday + timedelta(days=count) for count in range(7)]

    @property
    def sunday(self) -> date:
        """The last day of the week."""
        return self.days[-1]

    @property
    def number(self) -> int:
        """The ISO 8601 week number."""
        return self.monday.isocalendar().week

    @property
    def before(self) -> date:
        """The Monday of the previous week."""
        return self.monday - _WEEK

    @property
    def after(self) -> date:
        """The Monday of the next week."""
        return self.monday + _WEEK


def by_day(
    dates: Iterable[date], entries: Iterable[CalendarEntry]
) -> list[tuple[date, list[CalendarEntry]]]:
    """Group entries by day: every working day, plus weekend days that have entries."""
    days: dict[date, list[CalendarEntry]] = {day: [] for day in dates}
    for entry in entries:
        days[entry.day].append(entry)
    return [(day, found) for day, found in days.items() if found or day.weekday() < WORKING_DAYS]


def without_cancelled(entries: Iterable[CalendarEntry]) -> list[CalendarEntry]:
    """Leave out rejected and cancelled orders."""
    return [entry for entry in entries if entry.status not in {"rejected", "cancelled"}]


def in_pairs(waiting: list[OrderView]) -> list[tuple[OrderView, OrderView | None]]:
    """Return waiting orders, each shut-off with the turn-on that its confirmation covers."""
    sent = [each for each in waiting if each.status == "sent" and each.window]
    offs = {each.order_id for each in sent if each.kind == "shut_off"}
    turn_ons = {
        each.outage_ids[0]: each
        for each in sent
        if each.kind == "turn_on" and len(each.outage_ids) == 1 and each.outage_ids[0] in offs
    }
    return [(x, turn_ons.get(x.order_id)) for x in waiting if x not in turn_ons.values()]
