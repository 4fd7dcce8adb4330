"""What a survey must be to be of use: named system, heights, in the right place, all objects.

Source: VA-norm 3.9 and the utilities' survey instructions, which ask for the same everywhere.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from math import hypot

from services.documents.surveys.objects import kind_of
from services.documents.surveys.reading import Point, Reading
from services.documents.surveys.systems import area_of, name_of

LOWEST, HIGHEST = -500.0, 2500.0
"""Metres: from the deepest outlet to Galdhøpiggen."""
LONGEST_NAME = 40


@dataclass(frozen=True)
class Expected:
    """What the file is checked against."""

    coordinate_system: int
    """The utility's, as an EPSG code."""
    places: list[list[float]] = field(default_factory=list)
    """Easting and northing of the case's properties in that system; empty when none is known."""
    metres: float = 0.0
    """How far from them a point may lie."""
    objects: list[str] = field(default_factory=list)
    """Kinds of which there must be one at least."""


def check(reading: Reading, expected: Expected) -> None:
    """Add what is wrong to what the reader found; `empty` for a file that has no point."""
    if reading.stopped_early:
        return
    points = reading.every_point()
    if points:
        _check_system(reading, expected)
        _check_heights(reading, points)
        _check_places(reading, expected, points)
        _check_objects(reading, expected)
    elif not reading.faults:
        reading.add_fault("empty")


def count_objects(reading: Reading) -> dict[str, int]:
    """Kinds and how many there are of each; a line counts once, whatever its points."""
    codes = [*(point.code for point in reading.points), *(line.code for line in reading.lines)]
    return dict(Counter(map(kind_of, codes)).most_common())


def _check_system(reading: Reading, expected: Expected) -> None:
    """`system_missing`, `system_unknown`, or `system_wrong` for another than the utility's."""
    found, wanted = reading.coordinate_system, name_of(expected.coordinate_system)
    if reading.unknown_system:
        named = reading.unknown_system[:LONGEST_NAME]
        reading.add_fault("system_unknown", named=named, wanted=wanted)
    elif found is None:
        reading.add_fault("system_missing", wanted=wanted)
    elif found != expected.coordinate_system:
        reading.add_fault("system_wrong", found=name_of(found), wanted=wanted)


def _check_heights(reading: Reading, points: list[Point]) -> None:
    """`no_heights` when none is measured, else `height_missing` and `height_absurd` by line.

    Programs write 0 for a height nobody measured.
    """
    if not any(point.height for point in points):
        reading.add_fault("no_heights")
        return
    for point in points:
        if point.height is None:
            reading.add_fault("height_missing", point.line)
        elif not LOWEST <= point.height <= HIGHEST:
            reading.add_fault("height_absurd", point.line)


def _check_places(reading: Reading, expected: Expected, points: list[Point]) -> None:
    """`swapped` when north and east are, `outside` for points that do not lie in Norway, and
    `far_away` for those too far from the case's properties."""
    area = area_of(reading.coordinate_system or 0)
    if area is None:
        return
    is_comparable = reading.coordinate_system == expected.coordinate_system
    places = expected.places if is_comparable else []
    for point in points:
        if not area.holds(point.east, point.north):
            is_swapped = area.holds(point.north, point.east)
            reading.add_fault("swapped" if is_swapped else "outside", point.line)
        elif places and _distance(point, places) > expected.metres:
            reading.add_fault("far_away", point.line, metres=round(expected.metres))


def _distance(point: Point, places: list[list[float]]) -> float:
    return min(hypot(point.east - east, point.north - north) for east, north in places)


def _check_objects(reading: Reading, expected: Expected) -> None:
    """`object_missing` for each kind there must be one of."""
    found = count_objects(reading)
    for kind in expected.objects:
        if kind not in found:
            reading.add_fault("object_missing", kind=kind)
