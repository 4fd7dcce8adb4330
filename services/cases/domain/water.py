"""Whether the water is off for a case's work. Each shut-off order is one outage, with its id."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from services.cases.contract.events.orders import WaterFact
from services.cases.contract.outages import OutagePhase, phase_of_order
from services.cases.contract.types.enums import OrderKind, OrderStatus
from services.cases.contract.types.orders import OrderEntry
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_moves import ABANDONED, CONFIRMED, HOLDS_A_CREW, OPEN

_SCHEDULED = (*CONFIRMED, "started")
_CALLED_OFF = (*ABANDONED, "postponed")


class Order(Protocol):
    """The attributes of a work order that the water supply rules need."""

    @property
    def id(self) -> str: ...
    @property
    def kind(self) -> OrderKind: ...
    @property
    def status(self) -> OrderStatus: ...
    @property
    def starts_at(self) -> datetime | None: ...
    @property
    def outage_ids(self) -> list[str]: ...
    @property
    def log(self) -> list[OrderEntry]: ...


@dataclass(frozen=True)
class CaseOutage[Row: Order]:
    """A shut-off, and the turn-ons that were ordered to end it."""

    shut_off: Row
    turn_ons: Sequence[Row]

    @property
    def ended_by(self) -> Row | None:
        """The turn-on that was done after the shut-off."""
        since = self.shut_off.log[-1].at if self.shut_off.status == "done" else None
        done = (x for x in self.turn_ons if since and x.status == "done" and x.log[-1].at >= since)
        return next(done, None)

    @property
    def facts(self) -> list[WaterFact]:
        """The shut-off's facts, and the latest one of the turn-ons since it was done."""
        facts = list(_facts_in(self.shut_off.log))
        if self.shut_off.status != "done":
            return facts
        if turn_on := self.ended_by:
            return [*facts, WaterFact(kind="on", at=turn_on.log[-1].at)]
        undone = (x.at for each in self.turn_ons for x in each.log if x.action == "reopen")
        at = max((each for each in undone if each >= self.shut_off.log[-1].at), default=None)
        return [*facts, WaterFact(kind="off", at=at)] if at else facts

    @property
    def phase(self) -> OutagePhase:
        return phase_of_order(self.facts, self.shut_off.status)

    @property
    def is_over(self) -> bool:
        return self.phase in {"restored", "cancelled"}

    @property
    def open_turn_ons(self) -> list[Row]:
        return [each for each in self.turn_ons if each.status in OPEN]

    @property
    def has_turn_on(self) -> bool:
        """Whether a crew is to turn the water on. A postponed order has none."""
        return any(each.status in HOLDS_A_CREW for each in self.turn_ons)

    @property
    def is_left_off(self) -> bool:
        return self.phase == "off" and not self.has_turn_on

    @property
    def changed_at(self) -> datetime | None:
        """When the water was last shut off or turned on, or that was undone."""
        log = (entry for each in (self.shut_off, *self.turn_ons) for entry in each.log)
        return max((x.at for x in log if x.action in {"complete", "reopen"}), default=None)

    def begins_before(self, turn_on: Order) -> bool:
        start, end = self.shut_off.starts_at, turn_on.starts_at
        return self.phase == "off" or start is None or end is None or start <= end


def _facts_in(log: Sequence[OrderEntry]) -> Iterator[WaterFact]:
    """Yield a shut-off order's facts. A backdated "Done" overrules what was logged meanwhile."""
    status, window = "sent", None
    for place, entry in enumerate(log):
        at = min(each.at for each in log[place:])
        if entry.status == "done" != status:
            yield WaterFact(kind="off", at=at)
        elif entry.status != status and (status == "done" or entry.status in _CALLED_OFF):
            yield WaterFact(kind="undone", at=at)
        if entry.status in _SCHEDULED and (status not in _SCHEDULED or entry.window != window):
            yield WaterFact(kind="planned", at=at)
        status, window = entry.status, entry.window


class Water[Row: Order]:
    """The outages of one case."""

    def __init__(self, orders: Iterable[Row]) -> None:
        placed = list(orders)
        self.turn_ons = [each for each in placed if each.kind == "turn_on"]
        self.outages = [
            CaseOutage(each, [x for x in self.turn_ons if each.id in x.outage_ids])
            for each in placed
            if each.kind == "shut_off"
        ]
        self.off = [each for each in self.outages if each.phase == "off"]

    @property
    def is_off(self) -> bool:
        return bool(self.off)

    @property
    def lacks_turn_on_order(self) -> bool:
        return any(each.is_left_off for each in self.off)

    def of(self, shut_off: Order) -> CaseOutage[Row]:
        return next(each for each in self.outages if each.shut_off.id == shut_off.id)

    def waiting_for(self, turn_on: Order) -> list[CaseOutage[Row]]:
        """Return the outages that a turn-on has yet to end."""
        return [x for x in self.outages if x.shut_off.id in turn_on.outage_ids and not x.is_over]

    def awaits_shut_off(self, turn_on: Order) -> bool:
        """Return whether the water that a turn-on is for has not been shut off yet."""
        phases = {each.phase for each in self.waiting_for(turn_on)}
        return bool(phases) and "off" not in phases

    def is_backwards(self, order: Order) -> bool:
        """Return whether the order belongs to an outage whose turn-on is planned first."""
        own = [order] if order.kind == "turn_on" else self.of(order).open_turn_ons
        waiting = ((each, self.waiting_for(each)) for each in own)
        return any(found and not any(x.begins_before(on) for x in found) for on, found in waiting)

    def ended_by_new(self, turn_on: Order) -> list[str]:
        """Return the outages of a turn-on that is ordered by itself.

        They are the earlier ones that have no turn-on, or else the one that it is nearest to.
        """
        live = [each for each in self.outages if not each.is_over]
        earlier = [each for each in live if each.begins_before(turn_on)]
        lacking = [each for each in earlier if not each.has_turn_on]
        return [each.shut_off.id for each in lacking or earlier[-1:] or live[:1]]

    def ending_new(self, shut_off: Order) -> list[Row]:
        """Return the turn-ons of a shut-off that is ordered by itself: spare or later that day."""
        start = shut_off.starts_at
        return [
            each
            for each in self.turn_ons
            if each.status in OPEN
            and (not self.waiting_for(each) or _is_later_that_day(each.starts_at, start))
        ]


def _is_later_that_day(end: datetime | None, start: datetime | None) -> bool:
    return bool(start and end and start <= end and local_day(start) == local_day(end))
