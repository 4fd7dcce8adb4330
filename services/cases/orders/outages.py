"""Derive each interruption of supply from a case's shut-off and turn-on orders."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.contract.events.orders import Outage, OutagePhase
from services.cases.contract.types.orders import DEFAULT_RADIUS
from services.cases.domain.order_moves import ABANDONED, HOLDS_A_CREW
from services.cases.model import WorkOrder
from services.cases.orders import pairs
from services.chassis.norway import Property


def outages_of(placed: Sequence[WorkOrder], properties: Sequence[Property]) -> list[Outage]:
    """Return one outage per shut-off order, centred on the first property with a position."""
    site = next((each for each in properties if each.lat and each.lon), None)
    return [_outage(each, placed, site) for each in placed if each.kind == "shut_off"]


def still_off(placed: Sequence[WorkOrder]) -> list[WorkOrder]:
    """Return the shut-offs that are done, and after which the water has not been turned on."""
    return [each for each in placed if each.kind == "shut_off" and _phase(each, placed) == "off"]


def _outage(order: WorkOrder, placed: Sequence[WorkOrder], site: Property | None) -> Outage:
    starts_at = order.changed_at if order.status == "done" else order.starts_at
    ends = [
        (each.ends_at, each.status != "sent")
        for each in placed
        if each.kind == "turn_on"
        and each.status in HOLDS_A_CREW
        and pairs.ends(each, order, placed)
        and each.ends_at
        and each.ends_at > (starts_at or each.created_at)
    ]
    ends_at, end_confirmed = min(ends) if ends else (None, False)
    return Outage(
        order_id=order.id,
        phase=_phase(order, placed),
        starts_at=starts_at,
        ends_at=ends_at,
        end_confirmed=end_confirmed,
        lat=site.lat if site else None,
        lon=site.lon if site else None,
        radius_metres=order.radius_metres or DEFAULT_RADIUS,
    )


def _phase(order: WorkOrder, placed: Sequence[WorkOrder]) -> OutagePhase:
    """A shut-off order that is done means that the water is off, not that it is back."""
    if order.status == "done":
        done = (x.changed_at for x in placed if x.kind == "turn_on" and x.status == "done")
        return "restored" if any(at >= order.changed_at for at in done) else "off"
    if order.status in ABANDONED:
        return "cancelled"
    if order.status == "postponed":
        return "postponed"
    return "requested" if order.status == "sent" else "confirmed"
