"""Address lookup for a property row of a form, and copying the chosen match into the row."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from fastapi import Request
from pydantic import ValidationError

from gateway.platform.addresses.models import AddressAnswer, AddressHit, AddressQuery
from gateway.platform.state import gateway_of
from gateway.ui.positions import read_position, write_position
from gateway.ui.property_points import FOUND, NUMBERS, POINT, POSITION, join_point

LOOK, PICK = "look", "pick"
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


async def look_up_address(request: Request, name: str, at: int, row: Row) -> AddressLookup:
    """Look up a row by its partial address, else its cadastral number, else its coordinates."""
    query = _query(row)
    answer = await gateway_of(request).addresses.find(query) if query else None
    return AddressLookup(name, at, answer)


def pick_value(name: str, at: int, hit: AddressHit) -> str:
    """Encode a match as a button value. It holds only data that the user could have typed."""
    place = hit.property
    point = f"{hit.lat}/{hit.lon}" if hit.lat and hit.lon else "/"
    numbers = f"{place.kommunenr}/{place.gnr}/{place.bnr}/{place.fnr}"
    return f"{PICK}:{name}:{at}:{numbers}/{point}:{hit.address}"


def choose_address(which: str, rows: list[Row]) -> list[Row]:
    """Return the rows with the chosen match filled in, or unchanged if the value is malformed."""
    at, _, chosen = which.partition(":")
    numbers, _, address = chosen.partition(":")
    parts = dict(zip((*NUMBERS, "fnr", "lat", "lon"), numbers.split("/"), strict=False))
    if not at.isdigit() or int(at) >= len(rows) or len(parts) != 6:
        return rows
    lat, lon = parts.pop("lat"), parts.pop("lon")
    point = join_point(lat, lon, "/".join(parts[part] for part in NUMBERS))
    row = {
        **rows[int(at)],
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
        {"lat": lat, "lon": lon},
    ]
    for parameters in wanted:
        try:
            return AddressQuery.model_validate(parameters)
        except ValidationError:
            continue
    return None
