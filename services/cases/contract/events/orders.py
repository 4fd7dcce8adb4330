"""Events about work orders (shut-off, tapping, inspection), each of which belongs to a case."""

from __future__ import annotations

from datetime import datetime
from typing import Any, ClassVar

from pydantic import model_validator

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.outages import OutagePhase, PhaseKind, phase_of_order
from services.cases.contract.types.enums import OrderKind, OrderStatus, Texts
from services.cases.contract.types.parties import FirmRef, PersonRef
from services.chassis.messages import Message


class OrderFacts(Message):
    """Summary of a work order for other services."""

    order_id: str
    number: str
    kind: OrderKind
    kind_title: Texts
    status: OrderStatus
    urgent: bool
    zone: str
    starts_at: datetime | None
    ends_at: datetime | None
    crew: str
    firm: FirmRef
    """The firm that placed or took over the order, which may differ from the case's firm."""
    contact: PersonRef | None


class OrderWindow(Message):
    """The time window in which a crew arrives."""

    starts_at: datetime
    ends_at: datetime


class WaterFact(Message):
    """Something that a shut-off order or its turn-on has recorded."""

    source: ClassVar[str] = "order"

    kind: PhaseKind
    at: datetime | None
    """None for the time of the event."""


_WAITING_PHASES = {
    "requested": ("sent", ()),
    "confirmed": ("accepted", ("planned",)),
    "postponed": ("postponed", ("undone",)),
    "cancelled": ("cancelled", ("undone",)),
    "off": ("done", ("off",)),
    "restored": ("done", ("on",)),
}
"""The status and facts for each `phase` in the events that release 0.6 left in a queue."""


class Outage(Message):
    """The interruption of supply that a shut-off order causes, until the water is turned on."""

    order_id: str
    """The shut-off order."""
    status: OrderStatus
    facts: list[WaterFact]
    """In the order in which they happened."""
    starts_at: datetime | None
    """The start of the order's window, or when the water was shut off; None if unscheduled."""
    ends_at: datetime | None
    """The end of the turn-on order's window; None if there is none."""
    end_confirmed: bool
    """Whether the zone has accepted the turn-on order."""
    lat: float | None
    lon: float | None
    radius_metres: int

    @property
    def phase(self) -> OutagePhase:
        return phase_of_order(self.facts, self.status)

    @model_validator(mode="before")
    @classmethod
    def _convert_waiting(cls, data: Any) -> Any:
        if not (isinstance(data, dict) and "phase" in data):
            return data
        data = dict(data)
        (status, kinds), at = _WAITING_PHASES[data.pop("phase")], data.pop("changed_at", None)
        facts = [{"kind": each, "at": at if status == "done" else None} for each in kinds]
        undone = [{"kind": "undone", "at": at}] if at and status != "done" else []
        return data | {"status": status, "facts": undone + facts}


class OrderEvent(CaseEvent):
    """Base class of work order events."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"outages"})

    order: OrderFacts
    reason: str = ""
    outages: list[Outage] = []
    """The state of all the case's shut-offs, in events about a shut-off or turn-on order."""


class OrderPlaced(OrderEvent):
    """A firm placed a work order or chose a new time window for it."""

    unaudited: ClassVar[frozenset[str]] = OrderEvent.unaudited | {"has_duty_centre", "phone"}

    changed: bool = False
    """Whether an existing order was moved to a new time window."""
    zone_email: str = ""
    description: str = ""
    on_site: str = ""
    """The contact person on site."""
    phone: str = ""
    """The mobile number of the user who placed an urgent order; empty for an API key, and in events
    of earlier releases.
    """
    has_duty_centre: bool = False
    """Whether the utility uses the duty centre; False in events of earlier releases."""


class OrderUnanswered(OrderEvent):
    """The zone has not answered an order whose day is near or, if `late`, whose time has passed."""

    late: bool
    zone_email: str = ""


class UrgentOrderRegistered(OrderEvent):
    """The duty centre dispatched a crew for a firm that phoned; the firm must apply afterwards."""

    unaudited: ClassVar[frozenset[str]] = OrderEvent.unaudited | {"needs_application"}

    zone_email: str = ""
    incident: str = ""
    """Reference of the incident that caused the order."""
    needs_application: bool = True
    """False for a turn-on that was added to its shut-off's case."""


class OrderRouted(OrderEvent):
    """The order moved to another zone with its case; the new zone has yet to schedule it."""

    zone_email: str = ""


class OrderPlanned(OrderEvent):
    """The zone scheduled the work order."""

    before: OrderWindow | None = None
    """The previously confirmed or requested time window, if the time has changed."""
    told_wrong_time: bool = False
    """Whether affected residents were given a different time, so the firm must notify them
    again.
    """
    turn_on: OrderWindow | None = None
    """For a shut-off, the confirmed time window of its turn-on."""
    must_notify: bool = False
    """For a shut-off, whether the firm has yet to notify the affected residents."""
    with_shut_off: bool = False
    """For a turn-on, whether its shut-off's event gives the same recipient this time."""


class OrderRejected(OrderEvent):
    """The zone rejected the work order."""

    turn_on_missing: bool = False
    """Whether the order was to restore water that is still shut off, and no other order will do
    so.
    """


class OrderPostponed(OrderEvent):
    """The order needs a new time window; `wasted` is true if the crew made a wasted trip."""

    wasted: bool


class OrderCancelled(OrderEvent):
    """The work order was cancelled."""

    zone_email: str = ""
    called_off: bool = False
    """Whether the system cancelled the order: its case ended or needs a new decision, or there is
    no shut-off to reverse.
    """
    by_contact: bool = False
    """Whether the order's own contact person caused that, and needs no notification."""
    nothing_to_turn_on: bool = False
    """Whether a turn-on order was cancelled because the water will not be shut off."""
    turn_on_missing: bool = False
    """Whether the order was to restore water that is still shut off, and no other order will do
    so.
    """


class OrderReopened(OrderEvent):
    """A work order that was wrongly marked as done was reopened."""


class OrderProgressed(OrderEvent):
    """A work order advanced: residents were notified, the crew arrived, or the work is done (an
    inspection may have found defects).
    """

    turn_on_missing: bool = False
    """Whether the water is now shut off with no order to turn it back on."""
