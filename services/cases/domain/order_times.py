"""Availability of work orders: lead times, time windows and free crews."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from services.cases.contract.types.enums import OrderKind
from services.cases.contract.types.orders import (
    Crew,
    FreeWindow,
    Hours,
    OrderDay,
    OrderKindView,
    OrderRules,
    OrderTime,
)
from services.chassis.clock import OSLO
from services.chassis.norway import at_local_time, is_working_day

BOOKING_HORIZON = timedelta(days=60)
"""How far ahead work can be ordered."""
DAYTIME = Hours(from_=time(6), to=time(20))
"""Working hours for orders that are not urgent."""


@dataclass(frozen=True)
class Booking:
    """A period in which a crew is occupied."""

    crew: str
    starts_at: datetime
    ends_at: datetime


@dataclass(frozen=True)
class Interval:
    """An order's time window as absolute start and end times."""

    starts_at: datetime
    ends_at: datetime

    @classmethod
    def of(cls, day: date, hours: Hours) -> Interval:
        """Build the interval for the given hours of a day, in Oslo time."""
        return cls(at_local_time(day, hours.from_), at_local_time(day, hours.to))

    def shown(self) -> OrderTime:
        """Return the interval as an Oslo date and times of day, for display."""
        begins, ends = (each.astimezone(OSLO) for each in (self.starts_at, self.ends_at))
        return OrderTime(day=begins.date(), from_=begins.time(), to=ends.time())


def crews_for(rules: OrderRules, zone: str, kind: OrderKind) -> list[Crew]:
    return [
        crew for crew in rules.crews if crew.zone == zone and (not crew.kinds or kind in crew.kinds)
    ]


def free_crew(crews: Sequence[Crew], bookings: Iterable[Booking], at: Interval) -> Crew | None:
    """Return the first crew with no booking that overlaps the interval, or None."""
    out = {
        booking.crew
        for booking in bookings
        if booking.starts_at < at.ends_at and at.starts_at < booking.ends_at
    }
    return next((crew for crew in crews if crew.code not in out), None)


def has_no_crews(rules: OrderRules, zone: str) -> bool:
    """Return whether the zone has no crews, and so accepts unlimited orders per time window."""
    return all(crew.zone != zone for crew in rules.crews)


def list_days(
    rules: OrderRules,
    rule: OrderKindView,
    zone: str,
    *,
    days: Iterable[date],
    bookings: Sequence[Booking],
    ordered_at: datetime,
) -> Iterator[OrderDay]:
    """Yield the working days that can still be ordered, each with its time windows."""
    closed: Collection[date] = rules.closed
    crews, by_hand = crews_for(rules, zone, rule.kind), has_no_crews(rules, zone)
    for day in days:
        if not is_working_day(day, closed) or not rule.lead.is_in_time(day, ordered_at, closed):
            continue
        windows = [
            FreeWindow(
                from_=hours.from_,
                to=hours.to,
                free=by_hand or free_crew(crews, bookings, Interval.of(day, hours)) is not None,
            )
            for hours in rule.windows
        ]
        yield OrderDay(day=day, order_by=rule.lead.deadline(day, closed), windows=windows)


def days_from(first: date, last: date) -> Iterator[date]:
    """Yield each day from `first` to `last`, inclusive."""
    for count in range((last - first).days + 1):
        yield first + timedelta(days=count)
