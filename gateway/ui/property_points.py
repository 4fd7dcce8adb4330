"""Where a property lies, as a row of the form carries it from the address look-up to the save.

The point stands in a field one can read and change (`position`). A hidden field beside it holds the
point that was found and the numbers it was found for: `60.3941,5.3291@4601/166/2`. When somebody
writes other numbers afterwards that point is not theirs, and is left out, with and without scripts.
Another hidden field (`found`) holds the address that was looked up: when somebody writes another,
the numbers and the point that came with it are left out in the same way.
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
"""What belongs to the address that was looked up, and to no other."""
Row = dict[str, str]


def shown_point(row: Mapping[str, Any]) -> Row:
    """What the three fields of the row hold; empty while nobody has placed it.

    A property that was saved with a point has the numbers of its address.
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
    """The point with the numbers it belongs to; empty without one."""
    return f"{lat},{lon}@{numbers}" if lat and lon else ""


def with_point(row: Mapping[str, str]) -> Row:
    """The row as cases keeps it, with the point somebody set, or found for these very numbers.

    A position that cannot be read is passed on as it is written, so that cases refuses it.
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
    return whole if POSITION in row or _lies_in_norway(lat, lon) else rest


def _of_its_address(row: Mapping[str, str]) -> Row:
    """The row, without what was looked up for another address than it has now.

    Numbers somebody has written since are theirs and stay; so do all without any address.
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


def _lies_in_norway(lat: str, lon: str) -> bool:
    """A hidden field nobody can correct is refused without a word."""
    try:
        Property.model_validate({"kommunenr": "0000", "gnr": 1, "bnr": 1, "lat": lat, "lon": lon})
    except ValidationError:
        return False
    return True
