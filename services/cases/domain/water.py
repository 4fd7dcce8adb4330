"""Tracks whether the water is shut off for a case's work, based on its orders."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Protocol

from services.cases.contract.types.enums import OrderKind, OrderStatus
from services.cases.contract.types.orders import OrderEntry
from services.cases.domain.order_moves import OPEN


class Order(Protocol):
    """The attributes of a work order that the water supply rules need."""

    @property
    def kind(self) -> OrderKind: ...
    @property
    def status(self) -> OrderStatus: ...
    @property
    def starts_at(self) -> datetime | None: ...
    @property
    def created_at(self) -> datetime: ...
    @property
    def log(self) -> list[OrderEntry]: ...


class Water:
    """The state of the water supply, derived from one case's orders."""

    def __init__(self, orders: Iterable[Order]) -> None:
        """Use only the shut-off and turn-on orders among `orders`."""
        self._orders = [each for each in orders if each.kind in {"shut_off", "turn_on"}]

    @property
    def off_since(self) -> datetime | None:
        """When the water was shut off, unless it has been turned on since."""
        done = [(each.log[-1].at, each.kind) for each in self._orders if each.status == "done"]
        return max(done)[0] if done and max(done)[1] == "shut_off" else None

    @property
    def is_off(self) -> bool:
        return self.off_since is not None

    @property
    def lacks_turn_on_order(self) -> bool:
        """Whether the water is off and there is no open order to turn it on.

        A turn-on that was ordered with another, coming shut-off does not count.
        """
        coming = [each for each in self._orders if each.status in OPEN]
        pairs = {each.created_at for each in coming if each.kind == "shut_off"}
        ordered = any(each.kind == "turn_on" and each.created_at not in pairs for each in coming)
        return self.is_off and not ordered

    @property
    def awaits_shut_off(self) -> bool:
        """Whether the water is on, and an open order will shut it off."""
        return not self.is_off and any(
            each.kind == "shut_off" and each.status in OPEN for each in self._orders
        )

    @property
    def is_planned_backwards(self) -> bool:
        """Whether the water is on and a turn-on is scheduled before the shut-off."""
        coming = sorted(
            (each.starts_at, each.kind)
            for each in self._orders
            if each.status in OPEN and each.starts_at
        )
        kinds = [kind for _, kind in coming]
        return not self.is_off and kinds[:1] == ["turn_on"] and "shut_off" in kinds
