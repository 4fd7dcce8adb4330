"""The objects of a survey as shapes for the map, in the utility's coordinate system."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from services.documents.surveys.arcs import path_of
from services.documents.surveys.checks import coordinates_of, known_surfaces, printable
from services.documents.surveys.objects import kind_of
from services.documents.surveys.reading import Line, Reading
from services.documents.surveys.systems import in_norway, is_geographic, transform

MAX_MAP_VERTICES = 5000
"""The maximum number of vertices stored for the map."""
LONGEST_CODE = 40


def shapes_of(reading: Reading, source: int, target: int) -> tuple[list[dict[str, Any]], bool]:
    """Return the map shapes (`SurveyShape`) and whether they were truncated at the vertex limit.

    Objects outside Norway are left out; validation reports them.
    """
    shapes: list[dict[str, Any]] = []
    room, decimals = MAX_MAP_VERTICES, 8 if is_geographic(target) else 4
    for line, kind in _objects(reading):
        whole = path_of(line)
        path, room = whole[:room], room - len(whole)
        coordinates = coordinates_of(path)
        if path and all(in_norway(source, coordinates)):
            east, north = transform(source, target, coordinates)
            vertices = zip(east, north, (point.height for point in path), strict=True)
            at = [[round(v, decimals) for v in vertex if v is not None] for vertex in vertices]
            code = printable(line.code, LONGEST_CODE)
            shapes.append({"line": line.line, "code": code, "kind": kind, "at": at})
        if room < 0:
            return shapes, True
    return shapes, False


def _objects(reading: Reading) -> Iterator[tuple[Line, str]]:
    """Yield each object as a line, with its kind. A surface is drawn as its boundary."""
    for line in reading.lines:
        yield line, kind_of(line.code, is_line=True)
    for point in reading.points:
        yield Line(point.line, point.code, [point]), kind_of(point.code)
    for surface in known_surfaces(reading):
        for line in surface.boundary:
            yield line._replace(line=surface.line, code=surface.code), kind_of(surface.code)
