"""Conversion of zone outlines between the utility's UTM zone and zone 32, which is stored."""

from __future__ import annotations

import math

from services.cases.contract.types.zones import FAR_METRES
from services.chassis.geometry import contains
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway.utm import utm
from services.identity.contract.types.utilities import MapCentre

STORED_ZONE = 32
Rings = list[list[tuple[float, float]]]


def reproject(rings: Rings, source: int, target: int) -> Rings:
    """Convert outlines between UTM zones. Absurd values are left for the contract to reject."""
    if source == target or any(abs(east) > 2e6 or north > 9e6 for x in rings for east, north in x):
        return rings
    return [[utm(target).to_plane(*utm(source).to_degrees(*at)) for at in ring] for ring in rings]


def ensure_near(stored: Rings, centre: MapCentre) -> None:
    """Raise InvalidRequest if an outline neither surrounds the utility nor comes near it."""
    here = utm(STORED_ZONE).to_plane(centre.lat, centre.lon)
    for ring in stored:
        metres = min(math.dist(here, at) for at in ring)
        if metres > FAR_METRES and not contains(ring, here):
            facts = {"value": round(metres / 1000)}
            raise InvalidRequest(
                errors=[FieldError(field="polygons", code="far_away", facts=facts)]
            )
