"""Types for the calendar of orders, planned starts and deadlines."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import ConfigDict, Field

from services.cases.contract.types.enums import OrderStatus, Texts
from services.cases.contract.types.orders import Hours
from services.cases.contract.types.parties import CaseLink, FirmRef
from services.chassis.messages import Message

CalendarKind = Literal["order", "start", "answer", "documentation", "duty"]
"""Kinds of calendar entry: a crew visit, a planned start of work, or the deadline for an answer,
final documentation or a permit obligation.
"""


class CalendarEntry(Message):
    """An order, planned start or deadline on one calendar day."""

    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    kind: CalendarKind
    entry_id: str
    """Id of the order, permit obligation or case, depending on `kind`."""
    title: Texts
    """Title of the order kind, the obligation or the case type."""
    case: CaseLink
    firm: FirmRef
    is_held: bool = False
    """Whether the work is still to come, and its case must wait for another case."""
    firm_suspended: bool = False
    """Whether the utility has suspended the firm of an order. Shown only to staff."""
    place: str
    zone: str
    day: date = Field(alias="date")
    hours: Hours | None = None
    """The time window; None for an all-day entry."""
    status: OrderStatus | None = None
    """The order's status; None for other kinds of entry."""
    urgent: bool = False
    begun: bool = False
    """Whether the work has begun, which makes the planned start obsolete."""
    revision: int
    """Version number that increases with each change to the entry."""
    changed_at: datetime


class Calendar(Message):
    """Calendar entries sorted by day and time, with all-day entries first."""

    items: list[CalendarEntry]
