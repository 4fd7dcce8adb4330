"""The request for the incidents on one property."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import OneLine, Query, staff
from services.chassis.norway import Latitude, Longitude
from services.notify.contract.types.property_incidents import (
    INCIDENT_READER_ROLES,
    PropertyIncidents,
)

MAX_ADDRESSES, MAX_POSITIONS, MAX_CASES = 100, 20, 500


class ListPropertyIncidents(Query[PropertyIncidents]):
    """List the incidents that match a property's numbers, cases, addresses or positions.

    Few reports name a gnr/bnr, so the caller adds what else it knows about the property.
    """

    access = staff(*INCIDENT_READER_ROLES)

    gnr: int = Field(ge=1, le=99_999)
    bnr: int = Field(ge=1, le=99_999)
    case_ids: list[Annotated[str, Field(max_length=100)]] = Field(default=[], max_length=MAX_CASES)
    addresses: list[Annotated[str, Field(max_length=200), OneLine]] = Field(
        default=[], max_length=MAX_ADDRESSES
    )
    positions: list[tuple[Latitude, Longitude]] = Field(default=[], max_length=MAX_POSITIONS)
    """Latitude and longitude in degrees."""
