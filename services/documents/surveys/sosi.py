"""SOSI (`.sos`), Norway's exchange format: groups of elements whose level is their number of dots.

Sources: SOSI part 1, Realisering i SOSI-format, and Kartverket's FYBA library. Coordinates are
integers in the file's unit, north before east, relative to an origin.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from services.documents.surveys.arcs import middle_by_radius
from services.documents.surveys.objects import code_among
from services.documents.surveys.reading import Form, Line, Point, Reading, Surface, number
from services.documents.surveys.systems import height_datum_of, is_geographic, of_sosi
from services.documents.surveys.text import lines_of

_POINTS = frozenset({"PUNKT", "SVERM", "SYMBOL", "SIRKEL"})
_LINES: dict[str, Form] = {
    **dict.fromkeys(("KURVE", "LINJE", "KLOTOIDE", "BEZIER", "TRASE"), "open"),
    **dict.fromkeys(("BUEP", "BUE"), "arc"),
    "SIRKELP": "circle",
}
_BY_REFERENCE = frozenset({"FLATE", "TRASE"})
_DIMENSIONS = {"NØ": 2, "NØH": 3, "NØD": 3}
_TOKEN = re.compile(r""""[^"]*"|'[^']*'|!.*|[^\s!]+""")
_ELEMENT = re.compile(r"(\.{1,9})([^\W\d]\S*)")
_REFERENCE = re.compile(r":-?([0-9]{1,12})")
_SECONDS = 3600
"""Arc seconds per degree. Geographic coordinates may be given in arc seconds."""


class _Element(NamedTuple):
    """One element, or with level 0 the continuation of the previous element's values."""

    level: int
    name: str
    values: list[str]


@dataclass(slots=True)
class _Group:
    """A SOSI group (one object) being parsed, with coordinates still in the file's unit."""

    line: int
    kind: str
    serial: str
    attributes: dict[str, str] = field(default_factory=dict)
    written: dict[str, Any] | None = None
    """Every attribute, with a list for one that is repeated; None unless the reading keeps them."""
    current: str = ""
    """The level-2 element that values on following lines belong to."""
    pending: list[float] = field(default_factory=list)
    coordinates: list[tuple[int, str, list[float]]] = field(default_factory=list)
    references: list[str] = field(default_factory=list)
    """The values of `..REF`: serial numbers, with those of each hole in parentheses."""

    def serials(self, *, with_holes: bool) -> list[str]:
        """Return the serial numbers of the groups that this one refers to."""
        text = " ".join(self.references)
        return _REFERENCE.findall(text if with_holes else text.partition("(")[0])


@dataclass
class _SosiFile:
    reading: Reading
    group: _Group | None = None
    origin: tuple[float, float] = (0.0, 0.0)
    units: dict[str, float] = field(default_factory=dict)
    by_serial: dict[str, Line] = field(default_factory=dict)
    surfaces: list[_Group] = field(default_factory=list)

    def take(self, at: int, element: _Element) -> None:
        """Consume the next element."""
        level, name, values = element
        if level == 1:
            self.close_group()
            self.group = _Group(at, name.rstrip(":"), values[0].rstrip(":") if values else "")
            self.group.written = self.reading.kept({})
        elif group := self.group:
            if level == 2:
                self._end_coordinates(group, at)
                group.current = name
            if level <= 2 and group.current in _DIMENSIONS:
                self._take_coordinates(group, at, values)
            elif level <= 2 and group.current == "REF":
                group.references += values
            elif level == 2 or (level and (group.kind == "HODE" or "ENHET" not in name)):
                # In a data group a deeper ENHET belongs to an attribute, not to the coordinates.
                group.attributes.setdefault(name, " ".join(values))
                _store(group.written, name, " ".join(values))

    def close_group(self) -> None:
        """Add the current SOSI group's object to the parse result."""
        group, self.group = self.group, None
        if group is None:
            return
        self._end_coordinates(group, group.line)
        if group.kind == "HODE":
            self._read_header(group)
        elif group.kind in _BY_REFERENCE and group.references:
            self.surfaces.append(group)
        elif group.kind in _POINTS or group.kind in _LINES:
            self._add_object(group)
            self.reading.end_object(group.attributes, group.kind)

    def resolve_surfaces(self) -> None:
        """Resolve surfaces' boundaries. Runs last, as a surface may refer to later curves.

        A reference to another surface, such as an island, means that surface's outer boundary.
        """
        outlines = {group.serial: group.serials(with_holes=False) for group in self.surfaces}
        for group in self.surfaces:
            named = dict.fromkeys(group.serials(with_holes=True))
            serials = dict.fromkeys(part for each in named for part in outlines.get(each, [each]))
            boundary = [self.by_serial[each] for each in serials if each in self.by_serial]
            if len(boundary) < len(serials):
                self.reading.dangling.setdefault(group.kind, group.line)
            if boundary:
                code = code_among(group.attributes)
                self.reading.surfaces.append(Surface(group.line, code, boundary, group.written))
            self.reading.end_object(group.attributes, group.kind)

    def _take_coordinates(self, group: _Group, at: int, values: list[str]) -> None:
        numbers = [value for value in map(number, values) if value is not None]
        if self.reading.outlines_only and len(values) == 3 and number(values[2]) is None:
            values = values[:2]
        if len(numbers) < len(values):
            self.reading.add_fault("bad_number", at)
            group.pending = []
        elif not group.pending and len(numbers) in (2, 3):
            # Two or three numbers on a line are one point, whether or not ..NØH declares a height.
            group.coordinates.append((at, group.current, numbers))
        else:
            pending, size = group.pending + numbers, _DIMENSIONS[group.current]
            whole = len(pending) - len(pending) % size
            for start in range(0, whole, size):
                group.coordinates.append((at, group.current, pending[start : start + size]))
            group.pending = pending[whole:]

    def _end_coordinates(self, group: _Group, at: int) -> None:
        if group.pending:
            self.reading.add_fault("bad_number", at)
            group.pending = []

    def _read_header(self, header: _Group) -> None:
        fields = header.attributes
        if code := fields.get("KOORDSYS", "").partition(" ")[0]:
            self.reading.name_system(code, of_sosi(code), header.line)
        elif other := next((name for name in ("GEOSYS", "TRANSSYS") if name in fields), None):
            self.reading.name_system(f"{other} {fields[other]}", None, header.line)
        datum = fields.get("VERT-DATUM", "")
        named = "".join(filter(str.isalnum, datum.partition(" ")[0][:20]))
        self.reading.height_datum = height_datum_of(datum) or named or None
        north, east, *_ = [*fields.get("ORIGO-NØ", "").split(), "0", "0"]
        self.origin = (number(north) or 0.0, number(east) or 0.0)
        unit = _unit(fields, "ENHET")
        if unit is None:
            self.reading.add_fault("no_unit")
        self.units = {
            name: _unit(fields, name) or unit or 1.0 for name in ("ENHET", "ENHET-H", "ENHET-D")
        }

    def _add_object(self, group: _Group) -> None:
        code = code_among(group.attributes)
        points = list(self._points_of(group, code))
        if not points:
            self.reading.add_fault("no_coordinates", group.line)
        elif group.kind in _POINTS:
            # A symbol's further coordinates give its placement and direction on a map sheet.
            self.reading.points.extend(points[:1] if group.kind == "SYMBOL" else points)
        else:
            line = Line(
                group.line, code, points, _LINES[group.kind], _via(group, points), group.written
            )
            self.reading.lines.append(line)
            self.by_serial[group.serial] = line

    def _points_of(self, group: _Group, code: str) -> Iterator[Point]:
        fields = group.attributes
        unit, height_unit, depth_unit = (
            _unit(fields, name) or self.units.get(name, 1.0)
            for name in ("ENHET", "ENHET-H", "ENHET-D")
        )
        common_height = number(fields["HØYDE"]) if "HØYDE" in fields else None
        is_degrees = is_geographic(self.reading.coordinate_system)
        for at, name, numbers in group.coordinates:
            north, east = self.origin[0] + numbers[0] * unit, self.origin[1] + numbers[1] * unit
            if is_degrees and abs(north) > 90:
                north, east = north / _SECONDS, east / _SECONDS
            height = common_height
            if len(numbers) == 3:
                height = numbers[2] * (-depth_unit if name == "NØD" else height_unit)
            yield Point(at, east, north, height, code, group.written)


def _store(written: dict[str, Any] | None, name: str, value: str) -> None:
    if written is None or not value:
        return
    if name not in written:
        written[name] = value
    elif isinstance(written[name], list):
        written[name].append(value)
    else:
        written[name] = [written[name], value]


def _unit(attributes: dict[str, str], name: str) -> float | None:
    value = number(attributes[name]) if name in attributes else None
    return value if value and value > 0 else None


def _via(group: _Group, points: list[Point]) -> Point | None:
    """Return the midpoint of a `.BUE` arc, which is given as two ends and a radius."""
    if group.kind != "BUE" or len(points) != 2:
        return None
    radius = number(group.attributes.get("RADIUS", "")) or 0.0
    is_major = group.attributes.get("STORBUE") == "1"
    return middle_by_radius(points[0], points[1], radius, is_major=is_major)


def _elements(line: str) -> list[_Element]:
    """Split a line, which may hold several elements, quoted text and a `!` comment."""
    is_plain = '"' not in line and "'" not in line
    tokens = line.partition("!")[0].split() if is_plain else _TOKEN.findall(line)
    elements: list[_Element] = []
    for token in tokens:
        if token[0] == "!":
            break
        if token[0] == "." and (found := _ELEMENT.fullmatch(token)):
            # A file that passed through the wrong character set has lost the Ø of ..NØH.
            elements.append(_Element(len(found[1]), found[2].upper().replace("\ufffd", "Ø"), []))
        elif elements:
            elements[-1].values.append(token.strip("\"'"))
        else:
            elements.append(_Element(0, "", [token]))
    return elements


def recognises(text: str) -> bool:
    """Return whether the text's first element is the SOSI header `.HODE`."""
    first = next((each for line in text.split("\n") for each in _elements(line)), None)
    return first is not None and (first.level, first.name.rstrip(":")) == (1, "HODE")


def read(text: str, reading: Reading) -> None:
    """Parse every group that has geometry. Reports the fault `cut_off` if `.SLUTT` is missing."""
    file, last = _SosiFile(reading), 1
    for at, line in enumerate(lines_of(text, reading), start=1):
        for element in _elements(line):
            file.take(at, element)
            last = at
    if file.group is None or file.group.kind != "SLUTT":
        reading.add_fault("cut_off", last)
    file.close_group()
    file.resolve_surfaces()
