"""The distance from a position to drawn paths."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import pairwise
from math import cos, hypot, radians
from typing import NamedTuple

from services.cases.contract.types.map import Corner
from services.chassis.geometry import METRES_PER_DEGREE


class Nearest(NamedTuple):
    """The point of a path that is nearest to a position."""

    metres: float
    lat: float
    lon: float


def nearest_point(at: Corner, paths: Iterable[Sequence[Corner]]) -> Nearest | None:
    """Return the nearest point on the paths, or None if there are none."""
    segments = (each for path in paths for each in pairwise([*path, path[-1]]))
    return min((_on_segment(at, *segment) for segment in segments), default=None)


def _on_segment(at: Corner, start: Corner, end: Corner) -> Nearest:
    """Uses a flat projection, whose error is far below a metre within a neighbourhood."""
    narrowing = cos(radians(at.lat))
    x, y = (start.lon - at.lon) * narrowing, start.lat - at.lat
    dx, dy = (end.lon - start.lon) * narrowing, end.lat - start.lat
    share = min(1.0, max(0.0, -(x * dx + y * dy) / (dx * dx + dy * dy))) if dx or dy else 0.0
    metres = hypot(x + share * dx, y + share * dy) * METRES_PER_DEGREE
    return Nearest(metres, start.lat + share * dy, start.lon + share * (end.lon - start.lon))
