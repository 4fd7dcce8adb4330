"""KOF (`.kof`), written by total stations and GNSS receivers: one record per line.

Source: KOF-spesifikasjon 2.00 (Norkart, 2005). Columns are fixed, but many programs ignore them,
so a record that does not fit the columns is split at blanks.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from services.documents.surveys.reading import Form, Line, Point, Reading, number
from services.documents.surveys.systems import from_free_text, height_datum_of, of_sosi
from services.documents.surveys.text import lines_of

_RECORD = re.compile(r" [0-9]{2}(?:[\s_]|$)")
_CODE, _FIRST, _SECOND = slice(15, 23), slice(24, 36), slice(37, 48)
_NAME = slice(4, 14)
_HEIGHT, _CALCULATION = slice(49, 57), slice(58, 60)
_GAPS = (23, 36, 48, 57)
"""The blank columns between the fields of a point record (05)."""
_SYSTEM = slice(30, 37)
"""The columns of the coordinate system in a header record (01)."""
_HEADER_END = re.compile(r" [0-9]{8}\s{1,9}[0-9]{1,3}\s{1,9}([0-9]{1,7})\s{1,9}[0-9]{1,4} \$")
"""Matches the date, version, coordinate system and municipality in a free-format KOF header."""
_EAST_FIRST = " $2"
_PROGRAM = re.compile(r" 09[\s_]{1,9}([0-9]{2})(?![0-9])")
_SINGLE_POINT = "37"
"""The KOF calculation code that marks a point as separate from the polyline being parsed."""
_SAW, _WAVE = range(72, 80), range(82, 90)
"""Program codes that start 2 to 9 parallel lines, measured ABC ABC (saw) or ABC CBA (wave)."""
_STRAIGHT, _SPLINE, _ARC, _SWARM, _CLOSE, _END = 91, 92, 93, 94, 96, 99
_OBSERVATIONS = frozenset({"03", "04", "06", "33", "35", "43", "45", "50"})
"""Record types of raw measurements, and of positions off the map plane or with ellipsoidal
heights.
"""
_LEAST_NORTH = 900_000
"""A threshold that separates northings (above) from eastings (below) in UTM and NTM."""
_ABOVE_CODES = 10_000
"""A threshold that separates coordinates (above) from object codes and heights (below)."""


@dataclass
class _OpenLines:
    """A polyline, or several parallel ones, whose points are still being parsed."""

    line: int
    program: int
    points: list[Point] = field(default_factory=list)

    def finish(self, *, is_closed: bool) -> list[Line]:
        """Distribute the points among the parallel lines. Each line takes its first point code."""
        count = self.program % 10 if self.program < _STRAIGHT else 1
        lines: list[list[Point]] = [[] for _ in range(count)]
        for at, point in enumerate(self.points):
            crossing, place = divmod(at, count)
            is_returning = self.program in _WAVE and crossing % 2
            lines[count - 1 - place if is_returning else place].append(point)
        forms: tuple[Form, Form] = ("arc", "circle") if self.program == _ARC else ("open", "closed")
        return [_line(self.line, points, forms[is_closed]) for points in lines if points]


def _line(at: int, points: list[Point], form: Form) -> Line:
    names = [point.attributes["PUNKTNAVN"] for point in points if point.attributes]
    code = next((point.code for point in points if point.code), "")
    return Line(at, code, points, form, attributes={"PUNKTNAVN": names} if names else None)


@dataclass
class _KofFile:
    reading: Reading
    is_east_first: bool = False
    open: _OpenLines | None = None

    def take_header(self, at: int, row: str) -> None:
        """Read the coordinate system, given by SOSI's number, and the axis order."""
        found = _HEADER_END.search(row)
        code = found[1] if found else row[_SYSTEM].lstrip()  # version 1 has left-aligned text here
        if code.isdecimal() and int(code):
            self.reading.name_system(code, of_sosi(str(int(code))), at)
        self.is_east_first = _EAST_FIRST in row

    def take_point(self, at: int, row: str) -> None:
        """Parse a point record, reporting `bad_number` if a coordinate is missing."""
        in_columns = _by_columns(row)
        parsed = in_columns or _by_words(row, is_east_first=self.is_east_first)
        if parsed is None:
            self.reading.add_fault("bad_number", at)
            return
        first, second, height, code, calculation = parsed
        east, north = (first, second) if self.is_east_first else (second, first)
        name = row[_NAME].strip() if in_columns else row.split()[1]
        point = Point(at, east, north, height, code, self.reading.kept({"PUNKTNAVN": name}))
        if self.open is None or calculation == _SINGLE_POINT:
            self.reading.points.append(point)
        else:
            self.open.points.append(point)

    def take_program(self, at: int, row: str) -> None:
        """Handle a KOF program record (09), which starts or ends polylines.

        Starting a polyline ends the previous one.
        """
        found = _PROGRAM.match(row)
        program = int(found[1]) if found else 0
        starts = program in (*_SAW, *_WAVE, _STRAIGHT, _SPLINE, _ARC)
        if starts or program in (_SWARM, _CLOSE, _END):
            self.end_lines(is_closed=program == _CLOSE)
        if starts:
            self.open = _OpenLines(at, program)

    def end_lines(self, *, is_closed: bool = False) -> None:
        """Add the polylines being parsed to the parse result."""
        if self.open is not None:
            self.reading.lines += self.open.finish(is_closed=is_closed)
        self.open = None


_Record = tuple[float, float, float | None, str, str]
"""First and second coordinate, height, object code and calculation code."""


def _by_columns(row: str) -> _Record | None:
    if "\t" in row or any(row[gap : gap + 1].strip() for gap in _GAPS):
        return None
    first, second, height = number(row[_FIRST]), number(row[_SECOND]), row[_HEIGHT].strip()
    if first is None or second is None or (height and number(height) is None):
        return None
    return first, second, number(height), row[_CODE].strip(), row[_CALCULATION]


def _by_words(row: str, *, is_east_first: bool) -> _Record | None:
    words = row.split()[1:]
    values = [number(word) for word in words] + [None, None]
    places = range(len(words) - 1)
    rank, place = max(
        ((_rank(words, values, place, is_east_first=is_east_first), place) for place in places),
        key=lambda ranked: ranked[0],
        default=(0, 0),
    )
    first, second = values[place : place + 2]
    if not rank or first is None or second is None:
        return None
    calculation = "".join(words[place + 3 : place + 4])
    return first, second, values[place + 2], " ".join(words[1:place]), calculation


def _rank(words: list[str], values: list[float | None], place: int, *, is_east_first: bool) -> int:
    """Score how likely two adjacent words are to be the coordinates, 0 meaning impossible.

    Names and codes may be numbers too, and must not be mistaken for a missing coordinate.
    """
    first, second, height = values[place : place + 3]
    if first is None or second is None:
        return 0
    east, north = (first, second) if is_east_first else (second, first)
    if north >= _LEAST_NORTH > east and abs(east) >= _ABOVE_CODES:
        return 3
    if east >= _LEAST_NORTH > north >= _ABOVE_CODES:  # axes swapped; validation reports it
        return 2
    return int(height is not None and all("." in word for word in words[place : place + 3]))


def _rows(lines: list[str]) -> list[tuple[int, str]]:
    """Return numbered rows with the record type in columns 2 and 3.

    A leading minus disables a row.
    """
    numbered = enumerate(map(str.strip, lines), start=1)
    return [(at, f" {row}") for at, row in numbered if row and row[0] not in "-!#"]


def recognises(text: str) -> bool:
    """Return whether the text looks like KOF: it starts with a record, or has a point after a
    title.
    """
    rows = [row for _, row in _rows(text.split("\n"))]
    if rows and _RECORD.match(rows[0]):
        return True
    return any(row.startswith(" 05") and _by_words(row, is_east_first=False) for row in rows)


def read(text: str, reading: Reading) -> None:
    """Parse points and polylines.

    Reports the fault `cut_off` if the last polyline is never ended.
    """
    file, lines = _KofFile(reading), lines_of(text, reading)
    remarked, has_observations = None, False
    for at, row in _rows(lines):
        kind = row[1:3]
        if kind == "00":
            remarked = remarked or from_free_text(row)
            reading.height_datum = reading.height_datum or height_datum_of(row)
        elif kind == "01":
            file.take_header(at, row)
        elif kind == "05":
            file.take_point(at, row.partition("!")[0])
        elif kind == "09":
            file.take_program(at, row)
        has_observations |= kind in _OBSERVATIONS
    if file.open is not None:
        reading.add_fault("cut_off", len(lines))
    file.end_lines()
    if reading.coordinate_system is None and not reading.unknown_system:
        reading.coordinate_system = remarked
    if has_observations and not reading.points and not reading.lines:
        reading.add_fault("observations_only")
