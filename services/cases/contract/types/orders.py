"""Types for work orders on the public network (bestillinger) and their scheduling."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal, Self

from pydantic import ConfigDict, Field, model_validator
from pydantic_core import PydanticCustomError

from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.authors import Authored
from services.cases.contract.types.enums import OrderKind, OrderStatus, Texts
from services.cases.contract.types.fees import Fee
from services.cases.contract.types.parties import CaseLink, FirmRef, PersonRef
from services.chassis.messages import Lines, Message, OneLine, Partial, version_of
from services.chassis.norway import ClockTime, Day, LeadTime

Answered = Literal["yes", "not_needed"]
Asked = Literal["permit", "fee", "affected"]
Radius = Annotated[int, Field(ge=10, le=2000)]
DEFAULT_RADIUS = 100
"""Metres around the property that a shut-off is assumed to affect."""
FOR_WORK: frozenset[OrderKind] = frozenset({"shut_off", "tapping", "connection"})
"""Order kinds that are prerequisites for the firm's work, and so are not needed once it is
complete.
"""


class Hours(Message):
    """A half-open range of times of day, in Oslo time."""

    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    from_: ClockTime = Field(alias="from")
    to: ClockTime

    @model_validator(mode="after")
    def forwards(self) -> Self:
        """Validate that the range ends after it begins."""
        if self.to <= self.from_:
            raise PydanticCustomError("hours_backwards", "The window ends before it begins")
        return self


class WantedTime(Message):
    """The requested time for ordered work; without hours, the day's first free window is used."""

    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    day: Day = Field(alias="date")
    from_: ClockTime | None = Field(default=None, alias="from")
    to: ClockTime | None = None


class OrderTime(Message):
    """The time window assigned to an order."""

    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    day: date = Field(alias="date")
    from_: ClockTime = Field(alias="from")
    to: ClockTime


class FreeWindow(Hours):
    """A time window, and whether a crew is available in it."""

    free: bool


class OrderDay(Message):
    """A working day with its time windows for orders."""

    model_config = ConfigDict(populate_by_name=True, serialize_by_alias=True)

    day: date = Field(alias="date")
    order_by: datetime
    """Exclusive deadline for placing an order for this day."""
    windows: list[FreeWindow]


class OrderDays(Message):
    """The days that can still be ordered, soonest first, including fully booked days."""

    items: list[OrderDay]
    earliest: date
    """The earliest day available to an order placed now."""
    fee: Fee | None = None
    """The fee for an order placed now; None if there is none."""
    wasted_trip_fee: Fee | None = None


class Affected(Message):
    """The customers who lose water during the work, and who is to notify them."""

    who: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    told_by: Literal["firm", "utility"] = "firm"


class OrderDetails(Message):
    """Details of an order that the crew needs."""

    description: Annotated[str, Field(max_length=2000), Lines] = ""
    dimension: Annotated[str, Field(max_length=100), OneLine] = ""
    """Dimension and material of the pipe."""
    on_site: Annotated[str, Field(max_length=200), OneLine] = ""
    """Name and phone number of the contact person on site."""
    permit: Answered | None = None
    """Whether the building permit has been granted or is not needed."""
    fee: Answered | None = None
    """Whether the connection fee has been paid or does not apply."""
    plans_unchanged: bool = True
    """Whether the work follows the approved plans; if not, revised plans must be submitted
    first.
    """
    affected: Affected | None = None

    @property
    def texts(self) -> dict[str, str]:
        """The free text, by field."""
        texts = {name: getattr(self, name) for name in ("description", "dimension", "on_site")}
        return texts | {"who": self.affected.who if self.affected else ""}

    @property
    def is_told_by_firm(self) -> bool:
        """Whether customers lose water and the firm is responsible for notifying them."""
        return self.affected is not None and self.affected.told_by == "firm"


class OrderEntry(Authored):
    """An entry in a work order's history."""

    at: datetime
    action: str
    status: OrderStatus
    by: str
    by_firm: bool = False
    """Whether a firm took the step. False in entries of release 0.6 and earlier."""
    reason: str = ""
    window: OrderTime | None = None
    """The order's time window at that point; None if unscheduled, or in entries from earlier
    releases.
    """


class OrderView(Authored):
    """A work order with its available actions and history."""

    order_id: str
    version_token: str = ""
    """Send it with an action, which is then refused if the order has changed since."""
    outage_ids: list[str] = []
    """The ids of the shut-offs that a turn-on ends; for a shut-off, its own."""
    number: str
    case: CaseLink
    firm: FirmRef
    is_held: bool = False
    """Whether the work is still to come, and its case must wait for another case."""
    is_missed: bool = False
    """Whether the window has passed without an answer from the zone, so a new time is needed."""
    firm_suspended: bool = False
    """Whether the utility has suspended the firm. Shown only to staff."""
    contact: PersonRef | None
    kind: OrderKind
    kind_title: Texts
    status: OrderStatus
    urgent: bool
    window: OrderTime | None
    """The scheduled time window; None for an urgent order that is not yet scheduled."""
    earliest: date | None = None
    """The earliest day that was available when the order was placed."""
    change_until: datetime | None = None
    """Deadline for the firm to change or cancel the order online."""
    place: str
    lat: float | None = None
    lon: float | None = None
    """Coordinates of the case's first property, in degrees; None if it has none."""
    zone: str
    crew: str
    """Name of the assigned crew; empty if the zone has not assigned a crew."""
    details: OrderDetails
    radius_metres: int | None = None
    """How far from the property customers lose water, if the firm has stated it."""
    fee: Fee | None = None
    """The listed price when the order was placed. Set only by `GetOrder`."""
    wasted_trips: int = 0
    told_wrong_time: bool = False
    """Whether affected residents were given a different time, so the firm must notify them
    again.
    """
    actions: list[ActionView]
    log: list[OrderEntry]

    def is_to_come(self, today: date) -> bool:
        """Return whether a crew is expected: the order is open, and its day has not passed."""
        is_open = self.status in ("sent", "accepted", "planned", "told") and not self.is_missed
        return is_open and (self.window is None or self.window.day >= today)

    @property
    def awaits_notice_by_utility(self) -> bool:
        """Whether customers will lose water, and it is the utility that must notify them."""
        is_utilitys = self.details.affected is not None and not self.details.is_told_by_firm
        return is_utilitys and self.status in ("sent", "accepted", "planned")

    @property
    def is_for_work(self) -> bool:
        """Whether the order is a prerequisite for the firm's work, and so is not needed once it is
        complete.
        """
        return self.kind in FOR_WORK


class Orders(Message):
    """A page of work orders sorted by time, with unscheduled orders first."""

    items: list[OrderView]
    next: str | None = None


class OrderRule(Partial):
    """A utility's rules for one kind of order: availability, lead times and time windows."""

    nested = ("lead", "change")

    offered: bool = True
    lead: LeadTime
    change: LeadTime
    """Lead time for changing or cancelling an order."""
    windows: list[Hours] = Field(min_length=1, max_length=12)


class OrderKindView(OrderRule):
    """A kind of order with its rules, labels and the questions that the firm must answer."""

    kind: OrderKind
    label: Texts
    help: Texts
    asks: list[Asked]


class Crew(Message):
    """A work crew, which handles one order at a time."""

    code: str = Field(pattern=r"^[a-z0-9-]{1,20}$")
    name: Annotated[str, Field(min_length=1, max_length=60), OneLine]
    zone: str = Field(max_length=40)
    kinds: list[OrderKind] = []
    """Order kinds that the crew handles; empty means all."""


class OrderRules(Message):
    """A utility's rules for work orders.

    A zone without crews accepts unlimited orders per time window.
    """

    kinds: list[OrderKindView]
    closed: list[date]
    """Days on which crews do not work, in addition to weekends and public holidays."""
    crews: list[Crew]
    version: str = Field(default_factory=version_of)
