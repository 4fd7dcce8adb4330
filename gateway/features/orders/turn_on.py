"""The other order of an outage, which is shown with a shut-off or a turn-on."""

from __future__ import annotations

from services.cases.contract.types.orders import OrderView


def _other(order: OrderView, orders: list[OrderView]) -> OrderView | None:
    """Return a shut-off's turn-on or a turn-on's shut-off, unless either is called off."""
    valid = [each for each in orders if each.status not in ("rejected", "cancelled")]
    if order.order_id not in [each.order_id for each in valid]:
        return None
    found = [x for x in valid if x.kind != order.kind and {*x.outage_ids} & {*order.outage_ids}]
    return found[-1] if found else None


def following_turn_on(order: OrderView, orders: list[OrderView]) -> OrderView | None:
    return _other(order, orders) if order.kind == "shut_off" else None


def preceding_shut_off(order: OrderView, orders: list[OrderView]) -> OrderView | None:
    return _other(order, orders) if order.kind == "turn_on" else None
