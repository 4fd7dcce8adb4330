"""What the staff's search finds in the cases service."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.types.case import CasePage
from services.cases.contract.types.enums import OrderKind, OrderStatus, Texts
from services.cases.contract.types.meters import MeterPage
from services.chassis.messages import Message


class FoundProperty(Message):
    """A plot that a case or a meter is on."""

    kommunenr: str
    gnr: int
    bnr: int
    address: str


class FoundOrder(Message):
    """A work order among the hits."""

    order_id: str
    number: str
    kind: OrderKind
    kind_title: Texts
    status: OrderStatus
    place: str
    on_site: str
    starts_at: datetime | None


class SearchContent(Message):
    """The first hits of each kind."""

    cases: CasePage
    properties: list[FoundProperty]
    meters: MeterPage
    orders: list[FoundOrder]
    """Newest first."""
