"""GeoJSON (RFC 7946). Features are decoded one at a time, so that each knows its line.

The standard has WGS 84 degrees only. Survey programs write metres and name the system in `crs`, as
the 2008 specification allowed. Kartverket wraps one collection per object type in an outer object.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from json import JSONDecodeError
from typing import Any, TypeGuard

from services.documents.surveys.objects import code_among
from services.documents.surveys.reading import Line, Point, Reading
from services.documents.surveys.systems import WGS84, from_free_text, height_datum_of

_DECODER = json.JSONDecoder(parse_int=float)
"""A decoder that reads integers as floats, since Python rejects integers with thousands of
digits.
"""
_BLANK = re.compile(r"[ \t\n\x1e]*")
"""JSON whitespace, plus the record separator of GeoJSON text sequences (RFC 8142)."""
_MEMBERS = frozenset({"crs", "geometry", "properties"})
"""Members whose value is an object but not a layer."""
_DEPTHS = {
    "Point": 0,
    "MultiPoint": 1,
    "LineString": 1,
    "MultiLineString": 2,
    "Polygon": 2,
    "MultiPolygon": 3,
}
"""The array nesting depth of each geometry type's positions."""
_LARGEST = 1e9


@dataclass
class _Scanner:
    """A JSON scanner that walks the outer structure to track line numbers, and decodes the rest
    with `json`.
    """

    text: str
    reading: Reading
    at: int = 0
    _line: int = 1
    _counted: int = 0

    def next_character(self) -> str:
        """Skip blanks and return the next character without consuming it; empty at the end."""
        found = _BLANK.match(self.text, self.at)
        self.at = found.end() if found else self.at
        return self.text[self.at : self.at + 1]

    def take_document(self, layer: str = "") -> None:
        """Parse a collection, feature or geometry, or an object or array that contains them."""
        if self.next_character() == "[":
            self._each("[]", lambda: self.take_document(layer))
            return
        line, members = self._line_here(), dict[str, Any]()
        self._each("{}", lambda: self._take_member(members, layer))
        if "features" not in members and members.keys() & {"geometry", "coordinates", "geometries"}:
            _take_feature(members, line, layer, self.reading)
        else:
            _take_system(members, line, self.reading)
            self.reading.end_collection(members)

    def _take_member(self, members: dict[str, Any], layer: str) -> None:
        if self.next_character() != '"':
            raise JSONDecodeError("expected a name", self.text, self.at)
        name = self._value()
        self._expect(":")
        if name == "features" and self.next_character() == "[":
            layer = named if isinstance(named := members.get("name"), str) else layer
            members[name] = self._each("[]", lambda: self._take_feature(layer))
        elif name not in _MEMBERS and self.next_character() == "{":
            self.take_document(name)
        else:
            members[name] = self._value()

    def _take_feature(self, layer: str) -> None:
        line = self._line_here()
        _take_feature(self._value(), line, layer, self.reading)

    def _each(self, brackets: str, take: Callable[[], None]) -> int:
        """Take each item between the brackets, and return their number."""
        self._expect(brackets[0])
        taken = 0
        while self.next_character() != brackets[1]:
            if taken:
                self._expect(",")
            take()
            taken += 1
        self._expect(brackets[1])
        return taken

    def _expect(self, character: str) -> None:
        if self.next_character() != character:
            raise JSONDecodeError(f"expected {character}", self.text, self.at)
        self.at += 1

    def _value(self) -> Any:
        self.next_character()
        value, self.at = _DECODER.raw_decode(self.text, self.at)
        return value

    def _line_here(self) -> int:
        self.next_character()
        self._line += self.text.count("\n", self._counted, self.at)
        self._counted = self.at
        return self._line


def recognises(text: str) -> bool:
    """Return whether the text begins with a JSON object or an array of objects."""
    return text.lstrip(" \t\n\x1e[").startswith("{")


def read(text: str, reading: Reading) -> None:
    """Parse every feature.

    Reports the fault `not_json` for a syntax error, and `cut_off` if the text ends early.
    """
    scanner = _Scanner(text, reading)
    try:
        while scanner.next_character():
            scanner.take_document()
    except JSONDecodeError as problem:
        written = text.rstrip()
        is_cut = problem.pos >= len(written) or not written.endswith(("}", "]"))
        reading.add_fault("cut_off" if is_cut else "not_json", problem.lineno)
        reading.stopped_early = True
    except RecursionError:
        reading.add_fault("too_complex")
        reading.stopped_early = True
    is_unnamed = reading.coordinate_system is None and not reading.unknown_system
    points = reading.every_point() if is_unnamed else []
    if points and all(abs(point.east) <= 180 and abs(point.north) <= 90 for point in points):
        reading.coordinate_system = WGS84


def _take_feature(feature: Any, line: int, layer: str, reading: Reading) -> None:
    if not isinstance(feature, dict):
        reading.add_fault("no_coordinates", line)
        return
    if "geometry" in feature:
        _take_system(feature, line, reading)
    properties = feature.get("properties")
    named = properties.items() if isinstance(properties, dict) else ()
    fields = {name.upper(): value for name, value in named if isinstance(value, str)}
    code = code_among(fields, (fields.get("NAVN", ""), fields.get("NAME", ""), layer))
    identity = {"id": feature["id"]} if "id" in feature else {}
    attributes = reading.kept(identity | dict(named))
    _take_geometry(
        feature.get("geometry", feature), Line(line, code, [], attributes=attributes), reading
    )
    reading.end_object(dict(named), collection=layer)


def _take_geometry(geometry: Any, feature: Line, reading: Reading) -> None:
    """Add a geometry's parts as objects with the line, code and attributes of `feature`."""
    line = feature.line
    content = geometry if isinstance(geometry, dict) else {}
    kind, parts = content.get("type"), content.get("geometries")
    _take_system(content, line, reading)
    is_known = isinstance(kind, str) and kind in _DEPTHS
    if reading.outlines_only and is_known != ("coordinates" in content):
        reading.add_fault("bad_geometry", line)  # a layer leaves out what is merely empty
    elif kind == "GeometryCollection" and isinstance(parts, list) and parts:
        for part in parts:
            _take_geometry(part, feature, reading)
    elif isinstance(kind, str) and kind in _DEPTHS:
        _take_coordinates(kind, content.get("coordinates"), feature, reading)
    else:
        reading.add_fault("no_coordinates", line)


def _take_coordinates(kind: str, coordinates: Any, feature: Line, reading: Reading) -> None:
    is_point, size = kind.endswith("Point"), 2 if reading.outlines_only else 3
    paths = _paths(coordinates, _DEPTHS[kind])
    if not paths:
        reading.add_fault("no_coordinates", feature.line)
    for ring, positions in [] if is_point and reading.outlines_only else paths:
        points = [point for each in positions if (point := _point(each, size, feature))]
        if len(points) < len(positions):
            reading.add_fault("bad_number", feature.line)
        if is_point:
            reading.points.extend(points)
        elif points:
            is_ring = kind.endswith("Polygon")
            reading.lines.append(feature._replace(points=points, ring=ring if is_ring else None))


def _paths(coordinates: Any, depth: int, index: int = 0) -> list[tuple[int, list[Any]]]:
    """Return the positions of each line or ring that has any, with its index in its parent."""
    if coordinates in (None, [], [[]]):
        return []
    if depth == 0 or not isinstance(coordinates, list):
        return [(index, [coordinates])]
    if depth == 1:
        return [(index, coordinates)]
    return [path for at, each in enumerate(coordinates) for path in _paths(each, depth - 1, at)]


def _point(position: Any, size: int, feature: Line) -> Point | None:
    values = position[:size] if isinstance(position, list) else []
    east, north, height, *_ = [*values, None, None, None]
    if _is_number(east) and _is_number(north) and (height is None or _is_number(height)):
        return Point(feature.line, east, north, height, feature.code, feature.attributes)
    return None


def _is_number(value: Any) -> TypeGuard[float]:
    return isinstance(value, float) and abs(value) < _LARGEST


def _take_system(members: dict[str, Any], line: int, reading: Reading) -> None:
    """Record the coordinate system in `crs`: a string, or an object with a name or EPSG code."""
    named = members.get("crs")
    if isinstance(named, dict) and isinstance(properties := named.get("properties"), dict):
        code = properties.get("code")
        named = f"EPSG:{code}".removesuffix(".0") if code else properties.get("name")
    if named and isinstance(named, str):
        reading.name_system(named, from_free_text(named), line)
        reading.height_datum = reading.height_datum or height_datum_of(named)
