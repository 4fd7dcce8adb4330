"""Check a parsed survey: coordinate system, heights, location and required objects.

Source: VA-norm 3.9 and the utilities' survey instructions.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from math import hypot

from services.documents.surveys.objects import OTHER, kind_of
from services.documents.surveys.reading import Point, Reading, Surface
from services.documents.surveys.systems import Coordinates, in_norway, name_of, transform

LOWEST, HIGHEST = -500.0, 2500.0
"""The range of plausible heights in metres, from the deepest outfall to Norway's highest peak."""
LONGEST_NAME = 40


@dataclass(frozen=True)
class Expected:
    """The requirements that a survey file is validated against."""

    coordinate_system: int
    """The EPSG code of the utility's coordinate system."""
    places: list[list[float]] = field(default_factory=list)
    """Easting and northing of the case's properties in the utility's system. Empty if unknown."""
    metres: float = 0.0
    """The maximum distance of a point from the nearest property."""
    objects: list[str] = field(default_factory=list)
    """The object kinds that must occur at least once."""


def check(reading: Reading, expected: Expected) -> int | None:
    """Validate a parsed survey, adding faults to it, and return the EPSG code used for its
    coordinates.
    """
    if reading.stopped_early:
        return reading.coordinate_system
    for line in reading.dangling.values():
        reading.add_fault("incomplete", line)
    points = reading.every_point()
    if not points:
        if not reading.faults:
            reading.add_fault("empty")
        return None
    system = _settle_system(reading, expected, points)
    _check_heights(reading, points)
    if system:
        _check_places(reading, expected, points, system)
    found = count_objects(reading)
    for kind in expected.objects:
        if kind not in found:
            reading.add_fault("object_missing", kind=kind)
    return system


def count_objects(reading: Reading) -> dict[str, int]:
    """Count the objects of each kind. A line counts once, however many points it has."""
    kinds = Counter(kind_of(point.code) for point in reading.points)
    kinds.update(kind_of(line.code, is_line=True) for line in reading.lines)
    kinds.update(kind_of(surface.code) for surface in known_surfaces(reading))
    return dict(kinds.most_common())


def known_surfaces(reading: Reading) -> list[Surface]:
    """Return the surfaces of a known kind. Others add nothing to their boundary lines."""
    return [surface for surface in reading.surfaces if kind_of(surface.code) != OTHER]


def coordinates_of(points: list[Point]) -> Coordinates:
    """Return the points' eastings and northings as two lists."""
    return [point.east for point in points], [point.north for point in points]


def printable(text: str, longest: int) -> str:
    """Truncate text from a file and remove characters that PostgreSQL or JSON reject."""
    return "".join(filter(str.isprintable, text[:longest]))


def _settle_system(reading: Reading, expected: Expected, points: list[Point]) -> int | None:
    """Return the declared coordinate system, or the utility's if that puts most points in
    Norway.
    """
    wanted = name_of(expected.coordinate_system)
    if reading.coordinate_system:
        return reading.coordinate_system
    if reading.unknown_system:
        named = printable(reading.unknown_system, LONGEST_NAME)
        reading.add_fault("system_unknown", named=named, wanted=wanted)
        return None
    east, north = coordinates_of(points)
    for axes in ((east, north), (north, east)):
        if 2 * sum(in_norway(expected.coordinate_system, axes)) >= len(points):
            reading.add_notice("system_missing", wanted=wanted)
            return expected.coordinate_system
    reading.add_fault("system_missing", wanted=wanted)
    return None


def _check_heights(reading: Reading, points: list[Point]) -> None:
    if not any(point.height for point in points):  # programs write 0 for an unmeasured height
        reading.add_fault("no_heights")
        return
    for point in points:
        if point.height is None:
            reading.add_fault("height_missing", point.line)
        elif not LOWEST <= point.height <= HIGHEST:
            reading.add_fault("height_absurd", point.line)


def _check_places(reading: Reading, expected: Expected, points: list[Point], system: int) -> None:
    """Report points with swapped axes, outside Norway, or far from the case's properties."""
    coordinates = coordinates_of(points)
    inside = in_norway(system, coordinates)
    strays = [point for point, is_inside in zip(points, inside, strict=True) if not is_inside]
    east, north = coordinates_of(strays)
    for point, is_swapped in zip(strays, in_norway(system, (north, east)), strict=True):
        reading.add_fault("swapped" if is_swapped else "outside", point.line)
    if not expected.places:
        return
    east, north = transform(system, expected.coordinate_system, coordinates)
    for point, is_inside, x, y in zip(points, inside, east, north, strict=True):
        if is_inside and all(hypot(x - e, y - n) > expected.metres for e, n in expected.places):
            reading.add_fault("far_away", point.line, metres=round(expected.metres))
