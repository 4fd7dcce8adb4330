"""How far from the property the delivered photos were taken."""

from __future__ import annotations

from math import asin, cos, radians, sin, sqrt

from services.cases.contract.types.case import CaseView

EARTH_RADIUS_METRES = 6_371_000


def photo_distances(case: CaseView) -> dict[str, int]:
    """Return the metres from each photo to the nearest property's position, by document id.

    A photo is omitted if it has no position, or if none of the properties has one.
    """
    places = [
        (each.lat, each.lon)
        for each in case.properties
        if each.lat is not None and each.lon is not None
    ]
    return {
        photo.document_id: min(_metres((photo.lat, photo.lon), place) for place in places)
        for item in case.checklist.items
        for photo in item.taken
        if places and photo.lat is not None and photo.lon is not None
    }


def _metres(one: tuple[float, float], other: tuple[float, float]) -> int:
    """Return the haversine distance between two (latitude, longitude) pairs."""
    lat1, lon1, lat2, lon2 = map(radians, (*one, *other))
    haversine = sin((lat2 - lat1) / 2) ** 2 + cos(lat1) * cos(lat2) * sin((lon2 - lon1) / 2) ** 2
    return round(2 * EARTH_RADIUS_METRES * asin(min(1.0, sqrt(haversine))))
