"""Gives windows away: one order after the other, so that nobody gets what another has."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta

from services.cases.contract.order_errors import (
    KindNotOffered,
    NoSuchCrew,
    NoWorkThatDay,
    OrderTooLate,
    WindowTaken,
)
from services.cases.contract.types.enums import OrderKind
from services.cases.contract.types.orders import (
    Crew,
    Hours,
    OrderDay,
    OrderRules,
    OrderTime,
    WantedTime,
)
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_times import (
    AHEAD,
    DAYTIME,
    Booking,
    Interval,
    crews_for,
    days_from,
    free_crew,
    list_days,
    plans_by_hand,
)
from services.cases.store import orders
from services.chassis.db.work import Work
from services.chassis.messages import FieldError
from services.chassis.norway import end_of_day, is_working_day, start_of_day


@dataclass(frozen=True)
class Booked:
    """A window, and the crew that comes; none in a zone that plans by hand."""

    at: Interval
    crew: str


class OrderBook:
    """The windows of one zone for one kind of work."""

    def __init__(
        self, work: Work, rules: OrderRules, *, zone: str, kind: OrderKind, besides: str = ""
    ) -> None:
        """To look things up in; `besides` is an order that gives up the window it has.

        Raises KindNotOffered.
        """
        self.work, self.rules, self.zone, self.besides = work, rules, zone, besides
        self.rule = next(each for each in rules.kinds if each.kind == kind)
        if not self.rule.offered:
            raise KindNotOffered(kind=kind)

    @property
    def earliest(self) -> date:
        """The first day one that is ordered now may have."""
        return self.rule.lead.earliest_day(self.work.now, self.rules.closed)

    def days(self, first: date, last: date) -> list[OrderDay]:
        """Those one can still order for, as far ahead as a firm may."""
        today = local_day(self.work.now)
        first, last = max(first, today), min(last, today + AHEAD)
        bookings = self._bookings(Interval(start_of_day(first), end_of_day(last)))
        return list(
            list_days(
                self.rules,
                self.rule,
                self.zone,
                days=days_from(first, last),
                bookings=bookings,
                ordered_at=self.work.now,
            )
        )

    def take_for_firm(self, wanted: WantedTime) -> Booked:
        """A window of the rules. Raises OrderTooLate, NoWorkThatDay, WindowTaken."""
        day, closed = wanted.day, self.rules.closed
        if day - local_day(self.work.now) > AHEAD or not is_working_day(day, closed):
            raise NoWorkThatDay(errors=[FieldError(field="wanted.date", code="no_work_that_day")])
        if not self.rule.lead.is_in_time(day, self.work.now, closed):
            raise OrderTooLate(
                order_by=self.rule.lead.deadline(day, closed).isoformat(),
                earliest=self.earliest.isoformat(),
            )
        for hours in self._hours(wanted):
            if booked := self._find(Interval.of(day, hours)):
                return booked
        raise WindowTaken(next=self._next_free(day))

    def take_for_zone(self, wanted: WantedTime, crew: str) -> Booked:
        """Any time from today on that the zone says, with the crew it names.

        Raises NoSuchCrew, NoWorkThatDay, WindowTaken.
        """
        if crew and not self._crews_called(crew):
            raise NoSuchCrew(errors=[FieldError(field="crew", code="no_such_crew")])
        if wanted.day < local_day(self.work.now):
            raise NoWorkThatDay(errors=[FieldError(field="wanted.date", code="date_in_the_past")])
        if wanted.from_ and wanted.to and wanted.to <= wanted.from_:
            raise NoWorkThatDay(errors=[FieldError(field="wanted.to", code="hours_backwards")])
        if wanted.from_ and wanted.to:
            hours = [Hours(from_=wanted.from_, to=wanted.to)]
        else:
            hours = self._hours(wanted)
        for each in hours:
            if booked := self._find(Interval.of(wanted.day, each), crew):
                return booked
        raise WindowTaken(next=self._next_free(wanted.day))

    def is_odd(self, at: Interval) -> bool:
        """At night, on a day off, or later than a firm may order: a slip is soon made."""
        time = at.shown()
        far_ahead = time.day - local_day(self.work.now) > AHEAD
        by_day = DAYTIME.from_ <= time.from_ < time.to <= DAYTIME.to
        return far_ahead or not by_day or not is_working_day(time.day, self.rules.closed)

    def _hours(self, wanted: WantedTime) -> list[Hours]:
        windows = [each for each in self.rule.windows if wanted.from_ in {None, each.from_}]
        if not windows:
            raise NoWorkThatDay(errors=[FieldError(field="wanted.from", code="no_such_window")])
        return windows

    def _find(self, at: Interval, crew: str = "") -> Booked | None:
        if plans_by_hand(self.rules, self.zone):
            return Booked(at, "")
        crews = self._crews_called(crew) or crews_for(self.rules, self.zone, self.rule.kind)
        found = free_crew(crews, self._bookings(at), at)
        return Booked(at, found.code) if found else None

    def _crews_called(self, code: str) -> list[Crew]:
        """The zone's crew of that code, which another zone may use as well."""
        return [each for each in self.rules.crews if (each.zone, each.code) == (self.zone, code)]

    def _next_free(self, after: date) -> dict[str, str] | None:
        """The first free window from that day on, as a firm would order it."""
        for day in self.days(after, after + timedelta(days=21)):
            for window in day.windows:
                if window.free:
                    time = OrderTime(day=day.day, from_=window.from_, to=window.to)
                    return time.model_dump(mode="json")
        return None

    def _bookings(self, during: Interval) -> list[Booking]:
        session, utility = self.work.session, self.work.actor.utility
        return orders.list_bookings(session, utility, self.zone, during, self.besides)
