"""Reverse geocoding of reports that have only coordinates, which are useless when read aloud."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import Any

from pydantic import ValidationError

from gateway.platform.addresses.kartverket import Kartverket
from gateway.platform.addresses.models import AddressQuery
from services.notify.contract.types.emergencies import Place

MAX_WAIT = 0.5
"""Timeout of the address lookup in seconds; after it the report proceeds without an address."""


async def with_nearest_address(addresses: Kartverket, facts: dict[str, Any]) -> dict[str, Any]:
    """Add the nearest address within 100 m to a report that has no address or location text."""
    place = Place.model_validate(facts["place"])
    if place.address or place.text:
        return facts
    with suppress(TimeoutError, ValidationError):  # a point outside Norway fails validation
        async with asyncio.timeout(MAX_WAIT):
            found = await addresses.find(AddressQuery(lat=place.lat, lon=place.lon))
        if nearest := min(found.items, key=lambda hit: hit.metres or 0, default=None):
            return {**facts, "place": Place(**{**place.model_dump(), "near": nearest.address})}
    return facts
