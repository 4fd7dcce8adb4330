"""An address for a report that has a position alone: nobody drives to coordinates read aloud."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import Any

from pydantic import ValidationError

from gateway.platform.addresses.answer import AddressQuery
from gateway.platform.addresses.kartverket import Kartverket
from services.notify.contract.types.emergencies import Place

LONGEST_WAIT = 0.5
"""Seconds; after them the report goes on as it is."""


async def with_nearest_address(addresses: Kartverket, facts: dict[str, Any]) -> dict[str, Any]:
    """The facts of a report; unchanged when it has words, or no address within 100 m is known."""
    place = Place.model_validate(facts["place"])
    if place.address or place.text:
        return facts
    with suppress(TimeoutError, ValidationError):  # a point outside Norway is no valid query
        async with asyncio.timeout(LONGEST_WAIT):
            found = await addresses.find(AddressQuery(lat=place.lat, lon=place.lon))
        if nearest := min(found.items, key=lambda hit: hit.metres or 0, default=None):
            return {**facts, "place": Place(**{**place.model_dump(), "near": nearest.address})}
    return facts
