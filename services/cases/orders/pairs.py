"""Which of a case's shut-offs a turn-on order ends."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from services.cases.domain.deadlines import local_day
from services.cases.domain.order_moves import OPEN
from services.cases.model import WorkOrder
from services.chassis.norway import at_local_time


def ends(turn_on: WorkOrder, shut_off: WorkOrder, placed: Sequence[WorkOrder]) -> bool:
    """Return whether the turn-on is meant for this shut-off, without comparing their times.

    One that was ordered together with a shut-off is only for those of that shut-off's day.
    """
    own = [x for x in placed if x.kind == "shut_off" and x.created_at == turn_on.created_at]
    return not own or _day(shut_off) in map(_day, own)


def open_turn_ons(shut_off: WorkOrder, placed: Sequence[WorkOrder]) -> list[WorkOrder]:
    """Return the open turn-ons that are meant for this shut-off."""
    coming = (each for each in placed if each.kind == "turn_on" and each.status in OPEN)
    return [each for each in coming if ends(each, shut_off, placed)]


def is_backwards(order: WorkOrder, placed: Sequence[WorkOrder]) -> bool:
    """Return whether the pair that this order was placed in has its turn-on first."""
    pair = [x for x in placed if x.created_at == order.created_at and x.status in OPEN]
    kinds = [kind for _, kind in sorted((x.starts_at, x.kind) for x in pair if x.starts_at)]
    return kinds == ["turn_on", "shut_off"]


def last_start(row: WorkOrder) -> datetime | None:
    """Return the start of the order's window, or of the one that it was postponed from."""
    logged = (entry.window for entry in reversed(row.log) if entry.window)
    return row.starts_at or next((at_local_time(each.day, each.from_) for each in logged), None)


def _day(row: WorkOrder) -> date:
    return local_day(last_start(row) or row.created_at)
