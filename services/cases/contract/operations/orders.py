"""Requests about work orders on the public network."""

from __future__ import annotations

from typing import Annotated

from pydantic import ConfigDict, Field

from services.cases.contract.types.enums import OrderKind, OrderStatus
from services.cases.contract.types.moves import OrderAction
from services.cases.contract.types.orders import (
    OrderDays,
    OrderDetails,
    Orders,
    OrderView,
    Radius,
    WantedTime,
)
from services.chassis.messages import (
    Command,
    Lines,
    MovingList,
    Partial,
    Query,
    Versioned,
    firm,
    staff,
)
from services.chassis.norway import Day


class PlaceOrder(Command[OrderView], Versioned):
    """Order work for an approved case in a free time window (firm).

    An urgent order must give a reason; it needs no lead time or window and is exempt from freezes.
    Raises KindNotOffered, OrderTooLate, WindowTaken, NoWorkThatDay, PlansChanged, AnswerMissing.
    Problems with the `turn_on` time are reported against that field.
    """

    access = firm(scope="cases:write")

    case_id: str
    kind: OrderKind
    wanted: WantedTime | None = None
    """The requested time window; required unless the order is urgent."""
    urgent: bool = False
    details: OrderDetails = OrderDetails()
    radius_metres: Radius | None = None
    """For a shut-off, how far from the property customers lose water (default 100).

    It gives the area of the draft public notice.
    """
    turn_on: WantedTime | None = None
    """For a shut-off, when to turn the water back on.

    This places a second order; both succeed or neither does.
    """


class ListOrderDays(Query[OrderDays]):
    """List the days and time windows still available for an order on a case."""

    access = firm(scope="cases:read") | staff()
    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    kind: OrderKind
    case_id: str = Field(max_length=100)
    from_: Day | None = Field(default=None, alias="from")
    """First day; defaults to the earliest day that can be ordered."""
    to: Day | None = None
    """Last day; defaults to three weeks after the first.

    Orders can be placed at most 60 days ahead.
    """


class ListOrders(MovingList, Query[Orders]):
    """List the firm's or the utility's orders by time.

    Unscheduled orders come first and ignore the date filter.
    """

    access = firm(scope="cases:read") | staff(scope="cases:read")
    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    from_: Day | None = Field(default=None, alias="from")
    to: Day | None = None
    latest_first: bool = False
    zone: str = Field(default="", max_length=40)
    status: list[OrderStatus] = []
    water_off: bool = False
    """Whether to list only shut-offs of the last 30 days whose turn-on is not ordered, or is
    postponed.
    """
    case_id: str = Field(default="", max_length=40)
    """List only this case's orders, including finished ones that never had a time."""
    cursor: str = Field(default="", max_length=400)
    limit: int = Field(default=25, ge=1, le=100)


class GetOrder(Query[OrderView]):
    """Return one work order."""

    access = firm(scope="cases:read") | staff(scope="cases:read")

    order_id: str


class ChangeOrder(OrderAction, Partial):
    """Move an order to another time window (firm); allowed until the change cut-off."""

    access = firm(scope="cases:write")
    action = "change"
    nested = ("details",)
    wanted: WantedTime
    details: OrderDetails | None = None
    turn_on: WantedTime | None = None
    """The new window of the turn-on that follows a shut-off; without it, that moves as far."""


class CancelOrder(OrderAction):
    """Cancel an order (firm); allowed until the same cut-off as a change."""

    access = firm(scope="cases:write")
    action = "cancel"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""


class ReportTold(OrderAction):
    """Confirm that the residents affected by a shut-off have been notified (firm)."""

    access = firm(scope="cases:write")
    action = "report_told"


class AcceptOrder(OrderAction):
    """Accept an order for the requested time window (zone), and a shut-off's turn-on with it."""

    action = "accept"


class MoveOrder(OrderAction):
    """Reschedule an order or change its crew (zone). Raises WindowTaken, NoSuchCrew.

    A shut-off that is moved past its turn-on, or to an earlier day, takes the turn-on with it.
    If that puts the turn-on outside its windows, the new time must be confirmed.
    """

    action = "move"
    wanted: WantedTime
    crew: str = Field(default="", max_length=20)
    """Code of the crew; empty picks the first free crew."""
    reason: Annotated[str, Field(max_length=2000), Lines] = ""


class RejectOrder(OrderAction):
    """Reject an order, with a reason (zone)."""

    action = "reject"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class StartOrder(OrderAction):
    """Record that the crew has arrived on site."""

    action = "start"


class CompleteOrder(OrderAction):
    """Record that the ordered work is done."""

    action = "complete"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    """Optional remark for the firm."""
    internal_note: Annotated[str, Field(max_length=2000), Lines] = ""
    """Optional note for colleagues. It is added to the case, and the firm never sees it."""


class ReportFault(OrderAction):
    """Record that an inspection found a defect to fix before the trench is backfilled."""

    action = "report_fault"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    internal_note: Annotated[str, Field(max_length=2000), Lines] = ""
    """Optional note for colleagues. It is added to the case, and the firm never sees it."""


class ReopenOrder(OrderAction):
    """Undo an order's completion; allowed within a day, unless later steps have followed."""

    action = "reopen"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    """Optional remark for the firm."""


class PostponeOrder(OrderAction):
    """Postpone an order (zone); the firm or the zone then picks a new time window."""

    action = "postpone"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class ReportWastedTrip(OrderAction):
    """Record that the crew could not work because the site was not ready or was unattended."""

    action = "wasted_trip"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
