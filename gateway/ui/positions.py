"""Parsing and formatting of typed coordinates, latitude first: `60.39130, 5.32210`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from math import copysign
from typing import Any

from pydantic import ValidationError

from services.chassis.norway.utm import utm
from services.chassis.text import clean_line
from services.notify.contract.types.emergencies import Place

_DECIMALS = r"(?:[.,]\d{1,20})?"
_ANGLE = (
    rf"(-?\d{{1,3}}{_DECIMALS})"
    rf"(?: ?°(?: ?([0-5]?\d{_DECIMALS}) ?'(?: ?([0-5]?\d{_DECIMALS}) ?\")?)?)?"
)
_BETWEEN = r"(?: ?[;,] ?| )"
_COMPASS = "[NSEØWV]"
_POSITIONS = (
    re.compile(rf"{_ANGLE}(?: ?{_COMPASS})?{_BETWEEN}{_ANGLE}(?: ?{_COMPASS})?"),
    re.compile(rf"{_COMPASS} ?{_ANGLE}{_BETWEEN}{_COMPASS} ?{_ANGLE}"),
)
_METRES = re.compile(rf"(-?\d{{1,7}}{_DECIMALS}){_BETWEEN}([678]\d{{6}}{_DECIMALS})")
_PLAIN_MARKS = str.maketrans("º\u02da\u2032\u2019\u2033\u201d\u2212", "°°''\"\"-")


def read_position(text: str) -> tuple[str, str] | None:
    """Return latitude and longitude in decimal degrees, or None for any other text.

    Accepts minutes, seconds and compass letters: `60,39130° N, 5,32210° Ø`, `60°23'28"N 5°19'19"E`.
    """
    written = clean_line(text).strip("()").translate(_PLAIN_MARKS).replace("''", '"').upper()
    found = next(filter(None, (pattern.fullmatch(written) for pattern in _POSITIONS)), None)
    if found is None:
        return None
    first, second = _degrees(*found.groups()[:3]), _degrees(*found.groups()[3:])
    letters = re.findall(_COMPASS, written)
    if not letters:
        return first, second
    angles = dict(zip(letters, (first, second), strict=False))
    lat, lon = _signed(angles, "N", "S"), _signed(angles, "EØ", "WV")
    return (lat, lon) if lat and lon else None


def read_point(text: str) -> dict[str, str]:
    """Return a position as `lat` and `lon`, or nothing, which the contract then rejects."""
    return dict(zip(("lat", "lon"), read_position(text) or (), strict=False))


def _degrees(degrees: str, minutes: str | None, seconds: str | None) -> str:
    degrees, minutes, seconds = (
        (part or "").replace(",", ".") for part in (degrees, minutes, seconds)
    )
    if not minutes:
        return degrees
    angle = abs(float(degrees)) + float(minutes) / 60 + float(seconds or 0) / 3600
    return f"{copysign(angle, float(degrees)):.6f}"


def _signed(angles: Mapping[str, str], positive: str, negative: str) -> str | None:
    """Return the latitude or longitude from angles keyed by compass letter; None if it is absent.

    An angle whose letter is in `negative` gets a minus sign.
    """
    for letter, angle in angles.items():
        if letter in positive + negative:
            return angle if letter in positive else f"-{angle.removeprefix('-')}"
    return None


def place_of(address: str, position: str) -> dict[str, Any]:
    """Return an emergency's location, with coordinates if they parse and the raw text otherwise.

    Invalid coordinates must never block a report.
    """
    try:
        lat, lon = read_position(position) or ("", "")
        point = Place.model_validate({"lat": lat, "lon": lon})
    except ValidationError:
        return {"address": address, "text": position}
    return {"address": address, "lat": point.lat, "lon": point.lon}


def write_position(lat: object, lon: object) -> str:
    """Format coordinates as editable text that `read_position` can parse."""
    return f"{lat}, {lon}"


def read_utm_zone(text: str) -> int:
    """Return the zone that a form was shown in. Forms of earlier releases name none."""
    return int(text) if text in ("33", "35") else 32


def _read_metres(line: str, zone: int) -> tuple[str, str] | None:
    found = _METRES.fullmatch(clean_line(line))
    if found is None:
        return None
    east, north = (float(part.replace(",", ".")) for part in found.groups())
    lat, lon = utm(zone).to_degrees(east, north)
    return f"{lat:.7f}", f"{lon:.7f}"


def read_shapes(text: str, utm_zone: str = "") -> list[list[dict[str, str]]] | str:
    """Parse lines and areas: one position per line, with a blank line between shapes.

    A position is in degrees, or is an easting and a northing. If any line is invalid, the text is
    returned unchanged for the cases service to reject.
    """
    shapes = [part.splitlines() for part in re.split(r"\n\s*\n", text.strip()) if part.strip()]
    zone = read_utm_zone(utm_zone)
    found = [
        [read_position(line) or _read_metres(line, zone) for line in shape] for shape in shapes
    ]
    if any(position is None for shape in found for position in shape):
        return text
    return [
        [{"lat": position[0], "lon": position[1]} for position in shape if position]
        for shape in found
    ]


def write_shapes(shapes: Iterable[Iterable[Mapping[str, Any]]] | str) -> str:
    """Format shapes as editable text that `read_shapes` can parse."""
    if isinstance(shapes, str):
        return shapes
    return "\n\n".join(
        "\n".join(write_position(corner["lat"], corner["lon"]) for corner in shape)
        for shape in shapes
    )
