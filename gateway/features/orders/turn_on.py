"""The turn-on that is shown with a shut-off."""

from __future__ import annotations

from datetime import date, datetime

from services.cases.contract.types.orders import OrderView


def following_turn_on(order: OrderView, orders: list[OrderView]) -> OrderView | None:
    """Return the turn-on that ends a shut-off: the first done since, or else the next to come.

    One that was ordered with a shut-off on another day belongs to that one.
    """
    valid = [each for each in orders if each.status not in ("rejected", "cancelled")]
    ids = [each.order_id for each in valid]
    if order.kind != "shut_off" or order.order_id not in ids:
        return None
    if order.status == "done":
        done = (x for x in valid if x.kind == "turn_on" and x.status == "done")
        if since := [each for each in done if each.log[-1].at >= order.log[-1].at]:
            return min(since, key=lambda each: each.log[-1].at)
    later = valid[ids.index(order.order_id) :] if order.window else valid
    others = [each for each in later if each.kind == "shut_off" and _day(each) != _day(order)]
    taken = {_placed_at(each) for each in others} - {_placed_at(order)}
    coming = (x for x in later if x.kind == "turn_on" and x.status != "done")
    return next((each for each in coming if _placed_at(each) not in taken), None)


def _placed_at(order: OrderView) -> datetime | None:
    return order.log[0].at if order.log else None


def _day(order: OrderView) -> date | None:
    return order.window.day if order.window else None


def preceding_shut_off(order: OrderView, orders: list[OrderView]) -> OrderView | None:
    """Return the shut-off that a turn-on ends."""
    pairs = ((each, following_turn_on(each, orders)) for each in reversed(orders))
    return next((off for off, on in pairs if on and on.order_id == order.order_id), None)
