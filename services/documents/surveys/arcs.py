"""Circular arcs: approximate them with short segments for the map."""

from __future__ import annotations

from cmath import phase, rect
from itertools import pairwise
from math import ceil, hypot, pi, sqrt, tau

from services.documents.surveys.reading import Line, Point

_STEP = pi / 18
"""Radians per segment; the error is below 0.4 % of the radius."""
_COLLINEAR = 1e-6


def path_of(line: Line) -> list[Point]:
    """Return the vertices that draw the line, including every measured point."""
    points = [line.points[0], line.via, line.points[-1]] if line.via else line.points
    is_closed = line.form in ("closed", "circle") and points[0][1:3] != points[-1][1:3]
    centre = _centre(points) if line.form in ("arc", "circle") and len(points) == 3 else None
    path = [*points, points[0]] if is_closed else points
    if centre is None:
        return path
    first, second, third = map(_position, points)
    turn = 1 if ((third - first) / (second - first)).imag > 0 else -1
    curved = (_segment(start, end, centre, turn) for start, end in pairwise(path))
    return [*(point for segment in curved for point in segment), path[-1]]


def middle_by_radius(start: Point, end: Point, radius: float, *, is_major: bool) -> Point | None:
    """Return an arc's midpoint, or None if no such arc exists. A positive radius curves right."""
    east, north = end.east - start.east, end.north - start.north
    chord = hypot(east, north)
    if not _COLLINEAR < chord <= 2 * abs(radius):
        return None
    to_centre = sqrt(max(0.0, radius**2 - chord**2 / 4))
    bulge = (abs(radius) + (to_centre if is_major else -to_centre)) / chord
    left = bulge if radius > 0 else -bulge
    middle = complex(start.east + east / 2 - north * left, start.north + north / 2 + east * left)
    return _between(start, end, middle, 0.5)


def _position(point: Point) -> complex:
    return complex(point.east, point.north)


def _centre(points: list[Point]) -> complex | None:
    """Return the centre of the circle through three points, or None if they are collinear."""
    first, second, third = map(_position, points)
    b, c = second - first, third - first
    area = (b.conjugate() * c).imag
    if abs(area) < _COLLINEAR:
        return None
    return first + (abs(b) ** 2 * c - abs(c) ** 2 * b) / (2j * area)


def _segment(start: Point, end: Point, centre: complex, turn: int) -> list[Point]:
    """Return arc points from `start` to just before `end`.

    `turn` is 1 anticlockwise, -1 clockwise.
    """
    spoke = _position(start) - centre
    angle = turn * (phase(_position(end) - centre) - phase(spoke)) % tau
    steps = ceil(angle / _STEP)
    shares = (step / steps for step in range(1, steps))
    return [
        start,
        *(_between(start, end, centre + spoke * rect(1, turn * angle * s), s) for s in shares),
    ]


def _between(start: Point, end: Point, position: complex, share: float) -> Point:
    height = None
    if start.height is not None and end.height is not None:
        height = start.height + (end.height - start.height) * share
    return Point(start.line, position.real, position.imag, height)
