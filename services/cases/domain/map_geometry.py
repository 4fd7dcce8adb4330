"""Geometry in longitude and latitude: what a case touches, and what is near it.

A path is a list of positions; a path with one position is a point. Distances use a local flat
approximation, whose error is below half a per cent.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice, pairwise
from math import ceil, sqrt

from services.cases.contract.types.map import Position
from services.cases.contract.types.map_layers import Bounds
from services.chassis.geometry import contains, in_degrees, intersect, offset

Path = Sequence[Position]
Segment = tuple[Position, Position]
Span = tuple[float, float]
"""A part of a segment, as shares of its length from its start."""


def bounds_of(positions: Iterable[Position]) -> Bounds:
    """Return the smallest box around the positions."""
    longitudes, latitudes = zip(*positions, strict=True)
    return min(longitudes), min(latitudes), max(longitudes), max(latitudes)


def widened(bounds: Bounds, metres: float) -> Bounds:
    """Return a box with a margin on every side."""
    west, south, east, north = bounds
    across, up = in_degrees(metres, south)
    return west - across, south - up, east + across, north + up


def overlap(one: Bounds, other: Bounds) -> bool:
    """Return whether two boxes have a point in common."""
    return one[0] <= other[2] and other[0] <= one[2] and one[1] <= other[3] and other[1] <= one[3]


def segments_of(path: Path) -> list[Segment]:
    """Return a path's segments. A point is one segment without length."""
    return list(pairwise(path)) or [(path[0], path[0])]


def touches(path: Path, rings: Sequence[Path], *, is_area: bool = False) -> bool:
    """Return whether a point, line or closed area has a point in common with a polygon."""
    if contains(rings[0], path[0]) and not any(contains(hole, path[0]) for hole in rings[1:]):
        return True
    if is_area and contains(path, rings[0][0]):
        return True
    extent, own = bounds_of(path), segments_of(path)
    edges = (edge for ring in rings for edge in pairwise(ring) if overlap(bounds_of(edge), extent))
    return any(intersect(edge, segment) for edge in edges for segment in own)


class Surroundings:
    """Everything within a distance of some paths."""

    def __init__(self, paths: Iterable[Path], metres: float) -> None:
        self._metres = metres * 0.9973  # so that the approximation never reveals too much
        self._segments = [segment for path in paths for segment in segments_of(path)]
        self.boxes = [widened(bounds_of(segment), self._metres) for segment in self._segments]
        """Boxes that together cover the surroundings."""

    def clip(self, line: Path) -> list[list[Position]]:
        """Return the parts of a line that are inside."""
        parts: list[list[Position]] = []
        for segment in pairwise(line):
            for low, high in self._inside(segment):
                start, end = _along(segment, low), _along(segment, high)
                if parts and parts[-1][-1] == start:
                    parts[-1].append(end)
                elif start != end:
                    parts.append([start, end])
        return parts

    def squares(self, most: int) -> list[Bounds]:
        """Return squares along the paths that lie wholly inside, for pictures cannot be clipped."""
        half = self._metres / sqrt(2)
        return [widened((*at, *at), half) for at in islice(self._centres(), most)]

    def _centres(self) -> Iterator[Position]:
        taken: list[Position] = []
        for segment in self._segments:
            steps = max(1, ceil(abs(offset(*segment)) / self._metres * 4))
            for at in (_along(segment, step / steps) for step in range(steps + 1)):
                if all(abs(offset(at, other)) > self._metres * 0.6 for other in taken):
                    taken.append(at)
                    yield at

    def _inside(self, segment: Segment) -> list[Span]:
        extent, merged = bounds_of(segment), list[Span]()
        spans = (
            span
            for own, box in zip(self._segments, self.boxes, strict=True)
            if overlap(box, extent)
            for span in _within(segment, own, self._metres)
        )
        for low, high in sorted((max(low, 0.0), min(high, 1.0)) for low, high in spans):
            if low >= high:
                continue
            if merged and low <= merged[-1][1]:
                merged[-1] = (merged[-1][0], max(high, merged[-1][1]))
            else:
                merged.append((low, high))
        return merged


def _within(segment: Segment, own: Segment, metres: float) -> Iterator[Span]:
    """Yield where a segment's line crosses the discs at the ends of `own`, and the band between."""
    start, end, far = (offset(own[0], at) for at in (*segment, own[1]))
    step = end - start
    if not step:
        return
    for centre in (0j, far):
        nearest = (centre - start) / step
        if (room := (metres / abs(step)) ** 2 - nearest.imag**2) > 0:
            yield nearest.real - sqrt(room), nearest.real + sqrt(room)
    if far:
        turn = abs(far) / far
        start, step = start * turn, step * turn
        along = _between(start.real, step.real, 0, abs(far))
        across = _between(start.imag, step.imag, -metres, metres)
        yield max(along[0], across[0]), min(along[1], across[1])


def _between(start: float, step: float, low: float, high: float) -> Span:
    if not step:
        return (0.0, 1.0) if low <= start <= high else (1.0, 0.0)
    one, other = (low - start) / step, (high - start) / step
    return min(one, other), max(one, other)


def _along(segment: Segment, share: float) -> Position:
    (ax, ay), (bx, by) = segment
    return round(ax + (bx - ax) * share, 7), round(ay + (by - ay) * share, 7)
