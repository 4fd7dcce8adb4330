"""The geometry and default name of an outage's area. Positions are in degrees."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Mapping, Sequence

import shapely
from pydantic import ValidationError

from services.chassis import geometry
from services.notify.contract.types.public_notices import MAX_CORNERS, Corner

Ring = Sequence[Mapping[str, float]]
type Area = shapely.geometry.base.BaseGeometry
CORNERS = 12
_TOLERANCE = 2e-6
"""Twice the rounding of a corner: at most 22 cm."""
_BETWEEN_NAMES = re.compile(",| og ")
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


def area_of(rings: Sequence[Ring]) -> Area:
    """Return the union of the polygons, whose edges may cross."""
    polygons = [shapely.Polygon([(at["lon"], at["lat"]) for at in ring]) for ring in rings]
    return shapely.union_all(shapely.make_valid(polygons))


def rings_of(area: Area) -> list[Ring]:
    """Return the polygons of an area, without the slivers that rounded corners leave."""
    opened = area.buffer(-_TOLERANCE, join_style="mitre").buffer(_TOLERANCE, join_style="mitre")
    return [
        [{"lat": round(lat, 6), "lon": round(lon, 6)} for lon, lat in each.exterior.coords[:-1]]
        for each in _simple_parts(opened)
    ]


def _simple_parts(area: Area) -> Iterable[shapely.Polygon]:
    """Cut the polygons that a notice cannot hold: those with a hole or too many corners."""
    for part in (each for each in shapely.get_parts(area) if each.area):
        if part.interiors or len(part.exterior.coords) > MAX_CORNERS + 1:
            west, south, east, north = part.bounds
            cut = (part.interiors or [part.exterior])[0].centroid.x
            for half in ((west, south, cut, north), (cut, south, east, north)):
                yield from _simple_parts(part.intersection(shapely.box(*half)))
        else:
            yield part


def prepared(area: Area) -> Area:
    """Index the area's edges, which makes tests of many points fast."""
    shapely.prepare(area)
    return area


def covers(area: Area, lat: float, lon: float) -> bool:
    """Return whether the point is in the area or on its edge."""
    return bool(shapely.intersects_xy(area, lon, lat))


def encloses(outer: Area, inner: Area) -> bool:
    """Return whether `outer` leaves out no more of `inner` than slivers."""
    return bool(inner.difference(outer).buffer(-_TOLERANCE).is_empty)


def names_in(name: str) -> list[str]:
    """Return the streets or places that an area's name lists."""
    return [each.strip() for each in _BETWEEN_NAMES.split(name) if each.strip()]


def share_a_name(one: str, other: str) -> bool:
    """Return whether two areas' names list the same street or place."""
    return not set(names_in(one.casefold())).isdisjoint(names_in(other.casefold()))


def name_without(name: str, others: Iterable[str]) -> str:
    """Return an area's name without the places that `others` list, unless that leaves none."""
    gone = {each.casefold() for other in others for each in names_in(other)}
    kept = [each for each in names_in(name) if each.casefold() not in gone]
    return ", ".join(kept) if 0 < len(kept) < len(names_in(name)) else name


def street_of(place: str) -> str:
    """Return an address's street; the house number would identify the firm's customer."""
    return _AFTER_STREET.split(place.strip()[:200], maxsplit=1)[0].strip()
