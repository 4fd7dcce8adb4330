"""The state of the water supply, derived from a case's orders."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import UTC, datetime

import pytest

from services.cases.contract.types.enums import OrderKind, OrderStatus
from services.cases.contract.types.orders import OrderEntry
from services.cases.domain.water import Water

THURSDAY, FRIDAY = (datetime(2026, 9, day, 8, tzinfo=UTC) for day in (10, 11))


@dataclass(frozen=True)
class Order:
    """An order that has not been carried out."""

    kind: OrderKind
    status: OrderStatus
    starts_at: datetime | None
    log: list[OrderEntry] = field(default_factory=list)


@pytest.mark.parametrize(("other", "needless"), [("sent", False), ("rejected", True)])
def test_turn_on_is_needed_while_any_shut_off_is_active(other: OrderStatus, needless: bool) -> None:
    orders = [Order("shut_off", status, THURSDAY) for status in ("cancelled", other)]
    assert Water(orders).awaits_shut_off is not needless


def test_plan_is_backwards_only_if_the_shut_off_is_later() -> None:
    on = Order("turn_on", "sent", THURSDAY)
    assert Water([on, Order("shut_off", "sent", FRIDAY)]).is_planned_backwards
    assert not Water([on]).is_planned_backwards
    assert not Water([Order("shut_off", "sent", THURSDAY)]).is_planned_backwards
    assert not Water([on, Order("shut_off", "sent", None)]).is_planned_backwards
