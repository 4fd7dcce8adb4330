"""The parsed content of a survey file, independent of its format."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

MAX_FAULTS_PER_CODE = 10
"""The number of faults listed per fault code. The last one carries the count of the rest."""
LONGEST_NUMBER = 30
LARGEST_NUMBER = 1e15
"""A magnitude limit above any coordinate in any unit, but too small for arithmetic to overflow."""
Form = Literal["open", "closed", "arc", "circle"]
"""How a line's points are joined. An arc or circle passes through exactly three points."""


@dataclass
class Fault:
    """A survey validation finding.

    `line` counts from 1 and is None if it concerns the whole file.
    """

    line: int | None
    code: str
    facts: dict[str, Any]
    more: int = 0
    """The number of additional lines with the same fault."""
    severity: Literal["error", "notice"] = "error"


class Point(NamedTuple):
    """A measured point in the file's coordinate system."""

    line: int
    east: float
    north: float
    height: float | None
    code: str = ""
    """The surveyor's object code."""
    attributes: dict[str, Any] | None = None
    """The object's attributes as written, if the reading keeps them."""


class Line(NamedTuple):
    """Measured points along one object, in order."""

    line: int
    code: str
    points: list[Point]
    form: Form = "open"
    via: Point | None = None
    """The computed middle of an arc that the file gives as two points and a radius."""
    attributes: dict[str, Any] | None = None
    ring: int | None = None
    """For a ring of a GeoJSON polygon, its position there. 0 begins a new polygon."""


class Surface(NamedTuple):
    """An object without points of its own: its geometry is that of the lines it refers to."""

    line: int
    code: str
    boundary: list[Line]
    attributes: dict[str, Any] | None = None


@dataclass
class Reading:
    """The objects of a file in file order, and the faults found so far."""

    coordinate_system: int | None = None
    """Horizontal EPSG code; None when the file names no supported system."""
    unknown_system: str = ""
    """The name of an unsupported coordinate system, as written in the file."""
    stopped_early: bool = False
    """Whether the parser stopped at a fault, so that completeness cannot be checked."""
    height_datum: str | None = None
    """The height system that the file names, such as `NN2000`."""
    keeps_attributes: bool = False
    """Whether the objects get their attributes, which validation does not need."""
    outlines_only: bool = False
    """Whether heights and single points are unused, so that a fault in them does not count."""
    points: list[Point] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    surfaces: list[Surface] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    dangling: dict[str, int] = field(default_factory=dict)
    """By SOSI group type, the line of the first group that refers to one that the file lacks."""
    _counts: Counter[str] = field(default_factory=Counter)

    def name_system(self, named: str, epsg: int | None, line: int) -> None:
        """Record a declared coordinate system; report `systems_mixed` if it contradicts an earlier
        one.
        """
        if self.coordinate_system is None and not self.unknown_system:
            self.coordinate_system, self.unknown_system = epsg, "" if epsg else named
        elif epsg != self.coordinate_system:
            self.add_fault("systems_mixed", line)

    def kept(self, attributes: dict[str, Any]) -> dict[str, Any] | None:
        """Return an object's attributes if this reading keeps them."""
        return attributes if self.keeps_attributes else None

    def add_fault(self, code: str, line: int | None = None, **facts: Any) -> None:
        """Record a validation fault.

        After `MAX_FAULTS_PER_CODE` faults with the same code, further ones are counted but not
        listed.
        """
        self._counts[code] += 1
        if self._counts[code] <= MAX_FAULTS_PER_CODE:
            self.faults.append(Fault(line, code, facts))

    def add_notice(self, code: str, **facts: Any) -> None:
        """Add a finding about the whole file that does not fail the survey."""
        self.faults.append(Fault(None, code, facts, severity="notice"))

    def end_object(
        self, attributes: Mapping[str, Any], kind: str = "", collection: str = ""
    ) -> None:
        """Mark the end of a SOSI group of a kind, or a feature in a collection; a subclass hook."""

    def end_collection(self, members: Mapping[str, Any]) -> None:
        """Mark the end of a JSON object whose `features` are given as a count."""
        if is_partial(members):
            self.add_fault("incomplete")

    def ordered_faults(self) -> list[Fault]:
        """Return the faults, with whole-file faults first and the rest by line number."""
        last = {fault.code: fault for fault in self.faults}
        for code, fault in last.items():
            fault.more = max(0, self._counts[code] - MAX_FAULTS_PER_CODE)
        return sorted(self.faults, key=lambda fault: fault.line or 0)

    def every_point(self) -> list[Point]:
        """Return all points, both standalone and within lines."""
        return [*self.points, *(point for line in self.lines for point in line.points)]


def number(text: str) -> float | None:
    """Parse a number with a decimal point; None for `nan`, `1_000` and absurd magnitudes."""
    if len(text) > LONGEST_NUMBER or "_" in text:
        return None
    try:
        value = float(text)
    except ValueError:
        return None
    return value if abs(value) < LARGEST_NUMBER else None


def is_partial(members: Mapping[str, Any]) -> bool:
    """Return whether ArcGIS, a WFS or an OGC API says that it has more features than it sent."""
    if not isinstance(count := members.get("features"), int):
        return False
    for content in (members, members.get("properties")):
        if isinstance(content, dict) and content.get("exceededTransferLimit") in (True, "true"):
            return True
    totals = [number(str(members.get(key))) for key in ("numberMatched", "totalFeatures")]
    if known := [total for total in totals if total is not None]:
        return max(known) > count
    links = members.get("links")
    return isinstance(links, list) and any(
        isinstance(link, dict) and link.get("rel") == "next" for link in links
    )
