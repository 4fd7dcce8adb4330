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
    outage_ids: tuple[str, ...] = ("own",)
    id: str = "own"
    log: list[OrderEntry] = field(default_factory=list)


@pytest.mark.parametrize(
    ("status", "starts_at", "outage", "awaits", "is_backwards"),
    [
        ("sent", THURSDAY, "own", True, False),
        ("sent", None, "own", True, False),
        ("sent", FRIDAY, "own", True, True),
        ("cancelled", FRIDAY, "own", False, False),
        ("rejected", FRIDAY, "own", False, False),
        ("sent", FRIDAY, "another", False, False),
    ],
)
def test_a_turn_on_waits_only_for_its_own_shut_off(status, starts_at, outage, awaits, is_backwards):
    on = Order("turn_on", "sent", THURSDAY, id="on")
    water = Water([on, Order("shut_off", status, starts_at, (outage,), outage)])
    assert (water.awaits_shut_off(on), water.is_backwards(on)) == (awaits, is_backwards)
