"""GeoJSON (RFC 7946): features decoded one by one, so that each knows its line.

By the standard coordinates are degrees of WGS 84. Programs that survey write others and name them
in `crs`, as the format of 2008 had it.
"""

from __future__ import annotations

import json
import re
from json import JSONDecodeError
from typing import Any

from services.documents.surveys.reading import Line, Point, Reading
from services.documents.surveys.systems import WGS84, in_words

_DECODER = json.JSONDecoder(parse_int=float)
"""Python refuses whole numbers of thousands of digits; as floats they are merely too large."""
_FEATURES, _BLANK = '"features"', re.compile(r"[ \t\r\n]*")
_OBJECT_NAMES = ("tema", "s_fcode", "objtype", "kode", "code", "type", "navn", "name")
_DEPTHS = {"Point": 0, "MultiPoint": 1, "LineString": 1, "MultiLineString": 2, "Polygon": 2}
"""How deep positions lie in the coordinates of a geometry."""
_LARGEST = 1e9
"""Metres; nothing on earth is farther."""


def read(text: str, reading: Reading) -> None:
    """Every feature; `not_json` where the text is none, `cut_off` when it ends too early."""
    try:
        whole = _read_features(text, reading)
    except JSONDecodeError as problem:
        written = text.rstrip()
        is_cut = problem.pos >= len(written) or not written.endswith("}")
        reading.add_fault("cut_off" if is_cut else "not_json", problem.lineno)
        reading.stopped_early = True
        return
    _find_system(whole, reading)


def _read_features(text: str, reading: Reading) -> Any:
    """Takes the features in, and gives the object around them."""
    start = text.find("[", text.find(_FEATURES)) if _FEATURES in text else -1
    if start < 0:
        whole = _DECODER.decode(text)
        _take_feature(whole, 1, reading)
        return whole
    at, line, counted = _after_blank(text, start + 1), 1, 0
    while text[at : at + 1] != "]":
        line += text.count("\n", counted, at)
        counted = at
        feature, at = _DECODER.raw_decode(text, at)
        _take_feature(feature, line, reading)
        at = _after_comma(text, at)
    try:
        return _DECODER.decode(f"{text[:start]}[]{text[at + 1 :]}")
    except JSONDecodeError as problem:
        is_behind = problem.pos > start
        place = problem.pos + (at - start - 1 if is_behind else 0)
        raise JSONDecodeError(problem.msg, text, place) from None


def _after_blank(text: str, at: int) -> int:
    found = _BLANK.match(text, at)
    return found.end() if found else at


def _after_comma(text: str, at: int) -> int:
    """Where the next element or the end of the list stands."""
    at = _after_blank(text, at)
    if text[at : at + 1] == ",":
        return _after_blank(text, at + 1)
    if text[at : at + 1] != "]":
        raise JSONDecodeError("the list neither goes on nor ends", text, at)
    return at


def _take_feature(feature: Any, line: int, reading: Reading) -> None:
    geometry = feature.get("geometry", feature) if isinstance(feature, dict) else None
    kind = geometry.get("type") if isinstance(geometry, dict) else None
    if geometry is None or kind not in _DEPTHS:
        reading.add_fault("no_coordinates", line)
        return
    code = _code_of(feature.get("properties"))
    for positions in _paths(geometry.get("coordinates"), _DEPTHS[kind]):
        points = [point for each in positions if (point := _point(each, line, code))]
        if not points or len(points) < len(positions):
            reading.add_fault("bad_number", line)
        if kind in ("Point", "MultiPoint"):
            reading.points.extend(points)
        elif points:
            reading.lines.append(Line(line, code, points))


def _paths(coordinates: Any, depth: int) -> list[list[Any]]:
    """Positions that belong together."""
    if not isinstance(coordinates, list):
        return [[]]
    if depth == 0:
        return [[coordinates]]
    return [coordinates] if depth == 1 else [each for each in coordinates if isinstance(each, list)]


def _point(position: Any, line: int, code: str) -> Point | None:
    values = position[:3] if isinstance(position, list) else []
    if not all(isinstance(each, int | float) and abs(each) < _LARGEST for each in values):
        return None
    if len(values) < 2:
        return None
    east, north, *rest = map(float, values)
    return Point(line, east, north, rest[0] if rest else None, code)


def _code_of(properties: Any) -> str:
    if not isinstance(properties, dict):
        return ""
    said = {name.lower(): value for name, value in properties.items()}
    return next((said[name] for name in _OBJECT_NAMES if isinstance(said.get(name), str)), "")


def _find_system(whole: Any, reading: Reading) -> None:
    """The one it names; without a name degrees are WGS 84, and metres are nobody knows what."""
    named = _system_named(whole)
    if named:
        reading.coordinate_system = WGS84 if "CRS84" in named else in_words(named)
        reading.unknown_system = "" if reading.coordinate_system else named
    elif all(abs(point.east) <= 180 and abs(point.north) <= 90 for point in reading.every_point()):
        reading.coordinate_system = WGS84


def _system_named(whole: Any) -> str:
    """`crs.properties.name`."""
    for name in ("crs", "properties", "name"):
        whole = whole.get(name) if isinstance(whole, dict) else None
    return whole if isinstance(whole, str) else ""
