"""The geometry and default name of an outage's area. Positions are in degrees."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping, Sequence

from pydantic import ValidationError

from services.chassis import geometry
from services.notify.contract.types.public_notices import Corner

Ring = Sequence[Mapping[str, float]]
CORNERS = 12
_AFTER_STREET = re.compile(r",|\d(?!\d?\. ?[a-zæøå])")
"""A comma, or a number that is not an ordinal as in "17. mai-gata" or "Haakon 7. gate"."""


def around(lat: float | None, lon: float | None, metres: int) -> list[Ring]:
    """Return a polygon that encloses the circle, or none if there is no valid position."""
    if lat is None or lon is None:
        return []
    east, north = geometry.in_degrees(metres / math.cos(math.pi / CORNERS), lat)
    angles = [math.tau * step / CORNERS for step in range(CORNERS)]
    points = [(lat + north * math.cos(each), lon + east * math.sin(each)) for each in angles]
    try:
        return [[Corner(lat=round(y, 6), lon=round(x, 6)).model_dump() for y, x in points]]
    except ValidationError:
        return []


def covers(rings: Sequence[Ring], lat: float, lon: float) -> bool:
    """Return whether any of the polygons contains the point."""
    return any(geometry.contains(_points(ring), (lon, lat)) for ring in rings)


def encloses(outer: Sequence[Ring], inner: Sequence[Ring]) -> bool:
    """Return whether `outer` has every corner of `inner`."""
    corners = [at for ring in outer for at in ring]
    return all(at in corners or covers(outer, at["lat"], at["lon"]) for x in inner for at in x)


def overlap(one: Sequence[Ring], other: Sequence[Ring]) -> bool:
    """Return whether two areas have a point in common."""
    return any(geometry.overlap(_points(own), _points(its)) for own in one for its in other)


def _points(ring: Ring) -> list[geometry.Point]:
    return [(at["lon"], at["lat"]) for at in ring]


def street_of(place: str) -> str:
    """Return an address's street; the house number would identify the firm's customer."""
    return _AFTER_STREET.split(place.strip()[:200], maxsplit=1)[0].strip()
