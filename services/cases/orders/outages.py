"""A case's outages, as order events report them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from services.cases.contract.events.orders import Outage
from services.cases.contract.types.orders import DEFAULT_RADIUS
from services.cases.domain.order_moves import HOLDS_A_CREW
from services.cases.domain.water import CaseOutage, Water
from services.chassis.norway import Property


def outages_of(water: Water[Any], properties: Sequence[Property]) -> list[Outage]:
    """Return the outages, centred on the first property with a position."""
    site = next((each for each in properties if each.lat and each.lon), None)
    return [_reported(each, site) for each in water.outages]


def _reported(outage: CaseOutage[Any], site: Property | None) -> Outage:
    order = outage.shut_off
    starts_at = order.changed_at if order.status == "done" else order.starts_at
    ends = [
        (each.ends_at, each.status != "sent")
        for each in outage.turn_ons
        if each.status in HOLDS_A_CREW
        and each.ends_at
        and each.ends_at > (starts_at or each.created_at)
    ]
    ends_at, end_confirmed = min(ends) if ends else (None, False)
    return Outage(
        order_id=order.id,
        status=order.status,
        facts=outage.facts,
        starts_at=starts_at,
        ends_at=ends_at,
        end_confirmed=end_confirmed,
        lat=site.lat if site else None,
        lon=site.lon if site else None,
        radius_metres=order.radius_metres or DEFAULT_RADIUS,
    )
