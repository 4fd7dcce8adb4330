"""The geometry and default name of a notice's area. Positions are in degrees."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping, Sequence
from itertools import pairwise

from pydantic import ValidationError

from services.notify.contract.types.public_notices import Corner

Ring = Sequence[Mapping[str, float]]
METRES_PER_DEGREE = 111_400
"""The length of a degree of latitude in Norway."""
CORNERS = 12
_AFTER_STREET = re.compile(r",|\d(?!\d?\. ?[a-zæøå])")
"""A comma, or a number that is not an ordinal as in "17. mai-gata" or "Haakon 7. gate"."""


def around(lat: float | None, lon: float | None, metres: int) -> list[Ring]:
    """Return a polygon that encloses the circle, or none if there is no valid position."""
    if lat is None or lon is None:
        return []
    north = metres / math.cos(math.pi / CORNERS) / METRES_PER_DEGREE
    east = north / math.cos(math.radians(lat))
    angles = [math.tau * step / CORNERS for step in range(CORNERS)]
    points = [(lat + north * math.cos(each), lon + east * math.sin(each)) for each in angles]
    try:
        return [[Corner(lat=round(y, 6), lon=round(x, 6)).model_dump() for y, x in points]]
    except ValidationError:
        return []


def covers(rings: Sequence[Ring], lat: float, lon: float) -> bool:
    """Return whether any of the polygons contains the point, using ray casting."""
    return any(_crossings(ring, lat, lon) % 2 for ring in rings)


def _crossings(ring: Ring, lat: float, lon: float) -> int:
    return sum(
        lon < a["lon"] + (lat - a["lat"]) * (b["lon"] - a["lon"]) / (b["lat"] - a["lat"])
        for a, b in pairwise([*ring, ring[0]])
        if (a["lat"] > lat) != (b["lat"] > lat)
    )


def street_of(place: str) -> str:
    """Return an address's street; the house number would identify the firm's customer."""
    return _AFTER_STREET.split(place.strip()[:200], maxsplit=1)[0].strip()
