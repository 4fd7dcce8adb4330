"""A property row's coordinates, carried in the form from the address lookup until it is saved.

`position` is the visible, editable field. The hidden `point` holds the looked-up coordinates and
their cadastral number: `60.3941,5.3291@4601/166/2`. If the user then changes the number, those
coordinates are dropped, with or without JavaScript. The hidden `found` holds the looked-up address:
if the user changes the address, its number and coordinates are dropped likewise.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pydantic import ValidationError

from gateway.ui.positions import read_position, write_position
from services.chassis.norway import Property

POINT, POSITION, FOUND = "point", "position", "found"
NUMBERS = ("kommunenr", "gnr", "bnr")
OF_ADDRESS = (*NUMBERS, "fnr", "snr", POINT, POSITION)
"""The property subfields that an address lookup fills in, valid for that address only."""
Row = dict[str, str]


def shown_point(row: Mapping[str, Any]) -> Row:
    """Return a row's `found`, `point` and `position` values; empty if it has no coordinates.

    A property saved with coordinates is assumed to have its address's cadastral number.
    """
    lat, lon = row.get("lat"), row.get("lon")
    unreadable = lat if lat == lon else None
    is_placed = lat and not unreadable
    return {
        FOUND: row.get(FOUND, row.get("address", "") if is_placed else ""),
        POINT: row.get(POINT, "" if unreadable else join_point(lat, lon, _numbers(row))),
        POSITION: row.get(POSITION, unreadable or (write_position(lat, lon) if lat else "")),
    }


def join_point(lat: Any, lon: Any, numbers: str) -> str:
    """Return the `point` value, `lat,lon@cadastral number`; empty without coordinates."""
    return f"{lat},{lon}@{numbers}" if lat and lon else ""


def with_point(row: Mapping[str, str]) -> Row:
    """Return a row for saving, with coordinates that were typed or found for its cadastral number.

    An unparsable position is passed on unchanged for the cases service to reject.
    """
    row = _of_its_address(row)
    rest = {part: value for part, value in row.items() if part not in (POINT, POSITION)}
    found, _, numbers = row.get(POINT, "").partition("@")
    typed = row.get(POSITION, found)
    point = read_position(typed)
    is_found = point is not None and point == read_position(found)
    if not typed or (is_found and numbers != _numbers(rest)):
        return rest
    lat, lon = point or (typed, typed)
    whole = {**rest, "lat": lat, "lon": lon}
    return whole if POSITION in row or _is_in_norway(lat, lon) else rest


def _of_its_address(row: Mapping[str, str]) -> Row:
    """Drop a row's looked-up values if its address has changed since the lookup.

    They are retained if the user has edited the cadastral number, or the address is empty.
    """
    kept = {part: value for part, value in row.items() if part != FOUND}
    found, written = _words(row.get(FOUND, "")), _words(row.get("address", ""))
    looked_up = row.get(POINT, "").partition("@")[2]
    if not found or written in ([], found) or looked_up not in ("", _numbers(row)):
        return kept
    return {part: value for part, value in kept.items() if part not in OF_ADDRESS}


def _words(address: str) -> list[str]:
    return address.casefold().split()


def _numbers(row: Mapping[str, Any]) -> str:
    return "/".join(str(row.get(part) or "").strip() for part in NUMBERS)


def _is_in_norway(lat: str, lon: str) -> bool:
    """Return whether the coordinates are valid for a property in Norway.

    Invalid coordinates in a hidden field are dropped silently, as the user cannot correct them.
    """
    try:
        Property.model_validate({"kommunenr": "0000", "gnr": 1, "bnr": 1, "lat": lat, "lon": lon})
    except ValidationError:
        return False
    return True
