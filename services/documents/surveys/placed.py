"""All objects of a survey file, with their attributes, in longitude and latitude."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from services.documents.surveys.arcs import path_of
from services.documents.surveys.checks import Expected, check, coordinates_of
from services.documents.surveys.objects import kind_of
from services.documents.surveys.reading import Line, Point, Reading, Surface
from services.documents.surveys.survey import MAX_BYTES, READERS
from services.documents.surveys.systems import in_norway, to_degrees
from services.documents.surveys.text import decode

_LOSSES = frozenset({"cut_off", "incomplete", "long_line", "bad_number", "no_coordinates"})
"""The faults that mean that an object or a vertex is missing."""
_MISPLACED = frozenset({"no_unit", "systems_mixed"})
"""The faults that make every position unreliable."""
Vertex = tuple[float, float, float | None]
"""Longitude, latitude, and the height as it was delivered."""


class Placed(NamedTuple):
    """A surveyed object. It has no paths if it is outside Norway."""

    line: int
    code: str
    kind: str
    attributes: Mapping[str, Any]
    paths: list[list[Vertex]]


@dataclass
class PlacedSurvey:
    """The objects of one file in file order. `problem` is a `SurveyFileProblem`."""

    objects: list[Placed] = field(default_factory=list)
    system: int | None = None
    is_system_assumed: bool = False
    height_datum: str | None = None
    problem: str | None = None


def place(content: bytes, format: str, assumed_system: int) -> PlacedSurvey:
    """Parse a whole file. `assumed_system` applies if the file names no coordinate system."""
    if len(content) > MAX_BYTES:
        return PlacedSurvey(problem="unreadable")
    reading = Reading(keeps_attributes=True)
    READERS[format].read(decode(content, reading), reading)
    system = check(reading, Expected(assumed_system))
    faults = {fault.code for fault in reading.faults}
    if system is None or reading.stopped_early or faults & _MISPLACED:
        return PlacedSurvey(problem="unreadable")
    objects = [
        Placed(each.line, each.code, kind, each.attributes or {}, _in_degrees(paths, system))
        for each, kind, paths in _objects(reading)
    ]
    is_whole = not faults & _LOSSES and all(each.paths for each in objects)
    return PlacedSurvey(
        objects=sorted(objects, key=lambda each: each.line),
        system=system,
        is_system_assumed=reading.coordinate_system is None,
        height_datum=reading.height_datum,
        problem=None if is_whole else "partly_read",
    )


def _objects(reading: Reading) -> Iterator[tuple[Point | Line | Surface, str, list[list[Point]]]]:
    for point in reading.points:
        yield point, kind_of(point.code), [[point]]
    for line in reading.lines:
        yield line, kind_of(line.code, is_line=True), [path_of(line)]
    for surface in reading.surfaces:
        yield surface, kind_of(surface.code), [path_of(line) for line in surface.boundary]


def _in_degrees(paths: list[list[Point]], system: int) -> list[list[Vertex]]:
    placed = []
    for path in paths:
        coordinates = coordinates_of(path)
        if not all(in_norway(system, coordinates)):
            return []
        heights = [point.height for point in path]
        placed.append(list(zip(*to_degrees(system, coordinates), heights, strict=True)))
    return placed
