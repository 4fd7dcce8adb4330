"""Rules for open-trench inspections."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Protocol

from services.cases.contract.types.enums import OrderKind, OrderStatus
from services.cases.domain.order_moves import ABANDONED


class Order(Protocol):
    """The attributes of a work order that the inspection rules need."""

    @property
    def kind(self) -> OrderKind: ...
    @property
    def status(self) -> OrderStatus: ...
    @property
    def created_at(self) -> datetime: ...


def needs_reinspection(orders: Iterable[Order]) -> bool:
    """Return whether the latest inspection found a defect and no new inspection has been
    ordered.
    """
    inspections = [
        each for each in orders if each.kind == "inspection" and each.status not in ABANDONED
    ]
    last = max(inspections, key=lambda each: each.created_at, default=None)
    return last is not None and last.status == "not_in_order"
