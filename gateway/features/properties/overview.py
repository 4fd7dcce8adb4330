"""Collects a property's history from the cases service, notify and the address register."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import Annotated, Literal

from fastapi import Path, Request
from pydantic import ValidationError

from gateway.features.properties.timeline import PropertyEvent, timeline
from gateway.platform.addresses.models import AddressQuery
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from services.cases.contract.operations.properties import GetPropertyHistory
from services.cases.contract.operations.zones import GetServiceArea
from services.cases.contract.types.properties import PropertyHistory, PropertyPosition
from services.notify.contract.operations.property_incidents import (
    MAX_ADDRESSES,
    MAX_CASES,
    MAX_POSITIONS,
    ListPropertyIncidents,
)
from services.notify.contract.types.property_incidents import (
    INCIDENT_READER_ROLES,
    PropertyIncident,
)

KEY_PATTERN = r"^[0-9]{4}-[1-9][0-9]{0,4}-[1-9][0-9]{0,4}$"
PropertyKey = Annotated[
    str,
    Path(
        pattern=KEY_PATTERN,
        description="Municipality number, gnr and bnr",
        examples=["4601-164-123"],
    ),
]
MAX_WAIT = 1.0
"""Seconds to wait for each optional source."""


class PropertyView(PropertyHistory):
    """Everything on one gnr/bnr that the caller may see. Every list has the newest first."""

    incidents: list[PropertyIncident] | None
    """Null if the caller may not read incidents, or if they are `unavailable`."""
    timeline: list[PropertyEvent]
    unavailable: list[Literal["incidents"]]
    """The parts that are missing because their service did not respond."""


async def read_property(request: Request, caller: Caller, key: str) -> PropertyView:
    """Return a property by a key that matches `KEY_PATTERN`. Only cases must be available."""
    kommunenr, gnr, bnr = key.split("-")
    history = await caller.call(GetPropertyHistory(kommunenr=kommunenr, gnr=int(gnr), bnr=int(bnr)))
    if not history.addresses:
        history = await _with_registered_addresses(request, history)
    may_read = caller.actor.audience == "operator" and caller.actor.has(*INCIDENT_READER_ROLES)
    incidents = await _incidents(caller, history) if may_read else None
    return PropertyView(
        **dict(history),
        incidents=incidents,
        timeline=timeline(history, incidents or []),
        unavailable=["incidents"] if may_read and incidents is None else [],
    )


async def _with_registered_addresses(request: Request, history: PropertyHistory) -> PropertyHistory:
    """Add the property's addresses and positions from Kartverket, if it responds in time."""
    query = AddressQuery(kommunenr=history.kommunenr, gnr=history.gnr, bnr=history.bnr)
    with suppress(TimeoutError, ValidationError):
        async with asyncio.timeout(MAX_WAIT):
            hits = (await gateway_of(request).addresses.find(query)).items
        points = [PropertyPosition(lat=hit.lat, lon=hit.lon) for hit in hits if hit.lat and hit.lon]
        addresses = list(dict.fromkeys(hit.address for hit in hits if hit.address))
        found = {"addresses": addresses, "positions": history.positions or points}
        return history.model_copy(update=found)
    return history


async def _incidents(caller: Caller, history: PropertyHistory) -> list[PropertyIncident] | None:
    """Return the property's incidents, or None if notify is unavailable."""
    if not history.cases:  # a report names no municipality, so any with this gnr/bnr would match
        served = (await caller.call(GetServiceArea())).municipalities
        if served and history.kommunenr not in served:
            return []
    wanted = ListPropertyIncidents(
        gnr=history.gnr,
        bnr=history.bnr,
        case_ids=[case.case_id for case in history.cases[:MAX_CASES]],
        addresses=history.addresses[:MAX_ADDRESSES],
        positions=[(each.lat, each.lon) for each in history.positions[:MAX_POSITIONS]],
    )
    found = await or_none(caller.call(wanted), within=MAX_WAIT)
    return found.items if found else None
