"""How far from the property the delivered photos were taken."""

from __future__ import annotations

from services.cases.contract.types.case import CaseView
from services.chassis.geometry import distance


def photo_distances(case: CaseView) -> dict[str, int]:
    """Return the metres from each photo to the nearest property's position, by document id.

    A photo is omitted if it has no position, or if none of the properties has one.
    """
    places = [
        (each.lon, each.lat)
        for each in case.properties
        if each.lat is not None and each.lon is not None
    ]
    return {
        photo.document_id: min(round(distance((photo.lon, photo.lat), place)) for place in places)
        for item in case.checklist.items
        for photo in item.taken
        if places and photo.lat is not None and photo.lon is not None
    }
