"""Address lookup for a property row of a form, and copying the chosen match into the row."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from fastapi import Request
from pydantic import ValidationError

from gateway.features.addresses.search import find_local
from gateway.platform.addresses.models import AddressAnswer, AddressHit, AddressQuery
from gateway.platform.session import Caller
from gateway.ui.positions import read_position, write_position
from gateway.ui.property_points import FOUND, NUMBERS, POINT, POSITION, join_point, with_point

LOOK, PICK = "look", "pick"
RADIUS_METRES = 300
Row = dict[str, str]


@dataclass(frozen=True)
class AddressLookup:
    """The lookup result for one property row. `answer` is None if the row had too little input."""

    name: str
    at: int
    answer: AddressAnswer | None

    def of(self, name: str, at: Any) -> bool:
        """Return whether this result belongs to row `at` of the field `name`."""
        return self.name == name and self.at == at


async def look_up_address(
    request: Request, caller: Caller, name: str, at: int, rows: list[Row]
) -> tuple[list[Row], AddressLookup | None]:
    """Look up row `at` by its text, else its cadastral number, else its coordinates.

    Returns the rows with an exact match filled in and None, or else unchanged with the result.
    """
    query = _query(rows[at])
    answer = await find_local(request, caller, query) if query else None
    if answer is None or not answer.exact:
        return rows, AddressLookup(name, at, answer)
    which = pick_value(name, at, answer.items[0]).removeprefix(f"{PICK}:{name}:")
    return choose_address(which, rows), None


async def complete_rows(
    request: Request, caller: Caller, name: str, rows: list[Row]
) -> tuple[list[Row], AddressLookup | None]:
    """Look up each posted row that has an address or a position but no cadastral number.

    Returns the rows, and the result for the first one without an exact match, if any.
    """
    unresolved = None
    for at, row in enumerate(rows):
        saved = with_point(row)
        has_numbers = saved.get("gnr") or saved.get("bnr")
        if not has_numbers and (saved.get("address") or saved.get("lat")):
            rows, lookup = await look_up_address(request, caller, name, at, rows)
            unresolved = unresolved or lookup
    return rows, unresolved


def pick_value(name: str, at: int, hit: AddressHit) -> str:
    """Encode a match as a button value. It holds only data that the user could have typed."""
    place = hit.property
    point = f"{hit.lat}/{hit.lon}" if hit.lat and hit.lon else "/"
    numbers = f"{place.kommunenr}/{place.gnr}/{place.bnr}/{place.fnr}"
    section = f"/{place.snr}" if place.snr else ""
    return f"{PICK}:{name}:{at}:{numbers}/{point}{section}:{hit.address}"


def choose_address(which: str, rows: list[Row]) -> list[Row]:
    """Return the rows with the chosen match filled in, or unchanged if the value is malformed."""
    at, _, chosen = which.partition(":")
    numbers, _, address = chosen.partition(":")
    parts = dict(zip((*NUMBERS, "fnr", "lat", "lon", "snr"), numbers.split("/"), strict=False))
    if not at.isdigit() or int(at) >= len(rows) or "lon" not in parts:
        return rows
    lat, lon = parts.pop("lat"), parts.pop("lon")
    point = join_point(lat, lon, "/".join(parts[part] for part in NUMBERS))
    before = rows[int(at)]
    section = with_point(before).get("snr")  # dropped if it belongs to another address
    row = {
        **({"snr": section} if section else {}),
        **parts,
        "address": address[:200],
        FOUND: address[:200],
        POINT: point,
        POSITION: write_position(lat, lon) if point else "",
    }
    return [*rows[: int(at)], row, *rows[int(at) + 1 :]]


def _query(row: Row) -> AddressQuery | None:
    lat, lon = read_position(row.get(POSITION, "")) or (None, None)
    wanted: list[dict[str, Any]] = [
        {"q": row.get("address", "")},
        {part: row.get(part) for part in ("kommunenr", "gnr", "bnr")},
        {"lat": lat, "lon": lon, "radius": RADIUS_METRES},
    ]
    for parameters in wanted:
        try:
            return AddressQuery.model_validate(parameters)
        except ValidationError:
            continue
    return None
