"""Compare the surveyed route and connection point with the route that was drawn in the permit."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise
from math import ceil, inf
from typing import Any, NamedTuple

from services.documents.surveys.pipes import service_of
from services.documents.surveys.placed import Placed
from services.documents.surveys.systems import NTM, NTM_ZONES, WGS84, shift_accuracy, transform

Path = Sequence[complex]
_Segment = tuple[complex, complex]
_STEP = 0.25
"""Metres between the positions that are measured along a line."""
_MAX_STEPS = 20_000
_FIRST_LOOKS = 20
Finding = dict[str, Any]
"""The fields of `ComparisonFinding` in the contract."""
_CONNECTIONS = ("pakobling", "gren")
"""The kinds of object that mark a connection. A branch counts only if there is no tapping."""


def farthest(paths: Sequence[Path], others: Sequence[Path]) -> tuple[float, int]:
    """Return how far the paths stray from the nearest of the others, and which path does.

    This is the directed Hausdorff distance, measured at each vertex and at short steps between.
    """
    segments = [segment for path in others for segment in pairwise(path)]
    samples = _samples(paths)
    worst, worst_path, at = 0.0, 0, 0
    # A rough maximum first lets most of the other searches stop at once.
    for position, path in (*samples[:: ceil(len(samples) / _FIRST_LOOKS)], *samples):
        distance, at = _nearest(position, segments, at, enough=worst)
        if distance > worst:
            worst, worst_path = distance, path
    return worst, worst_path


def _samples(paths: Sequence[Path]) -> list[tuple[complex, int]]:
    length = sum(abs(end - start) for path in paths for start, end in pairwise(path))
    step, samples = max(_STEP, length / _MAX_STEPS), []
    for index, path in enumerate(paths):
        for start, end in pairwise(path):
            steps = ceil(abs(end - start) / step)
            samples += [(start + (end - start) * n / steps, index) for n in range(steps)]
        samples.append((path[-1], index))
    return samples


def _nearest(
    position: complex, segments: Sequence[_Segment], start: int, *, enough: float
) -> tuple[float, int]:
    """Search outwards from `start` for the nearest segment, or for one within `enough`."""
    best, best_at = inf, start
    for turn in range(len(segments)):
        at = (start + ((turn + 1) // 2 if turn % 2 else -turn // 2)) % len(segments)
        distance = _to_segment(position, *segments[at])
        if distance < best:
            best, best_at = distance, at
            if best <= enough:
                break
    return best, best_at


def _to_segment(position: complex, start: complex, end: complex) -> float:
    share = ((position - start) / (end - start)).real if end != start else 0.0
    return abs(position - start - (end - start) * min(1.0, max(0.0, share)))


class Surveyed(NamedTuple):
    """An object with the file that it is in, and that file's coordinate system."""

    document_id: str
    system: int
    object: Placed

    @property
    def source(self) -> Finding:
        """Where the object is written."""
        return {"document_id": self.document_id, "line": self.object.line}

    @property
    def is_pipe(self) -> bool:
        """Whether the object is a pipe of a kind that a permit can list."""
        return self.object.kind == "ledning" and service_of(self.object.code) != "drain"

    def path(self, permit: Mapping[str, Any]) -> list[complex]:
        """Return the object's vertices in metres, in the same plane as the permit's route."""
        return _in_metres(permit, [vertex[:2] for vertex in self.object.paths[0]])


def not_comparable(reason: str, **facts: Any) -> Finding:
    """Return the finding that something cannot be compared."""
    return {"outcome": "not_comparable", "reason": reason, **facts}


def compare_route(permit: Mapping[str, Any], objects: Sequence[Surveyed]) -> list[Finding]:
    """Check that every pipe follows the route, and that the whole route has a pipe."""
    route = _route(permit)
    pipes = [each for each in objects if each.is_pipe and len(each.object.paths[0]) > 1]
    if not route or not pipes:
        return [not_comparable("not_surveyed" if route else "not_in_permit")]
    paths = [each.path(permit) for each in pipes]
    tolerance = permit["route_tolerance_m"] + max(shift_accuracy(each.system) for each in pipes)
    astray, index = farthest(paths, route)
    if round(astray, 1) > tolerance:
        return [_measured(astray, tolerance, reason="off_route", **pipes[index].source)]
    uncovered, _ = farthest(route, paths)
    if round(uncovered, 1) > tolerance:
        return [_measured(uncovered, tolerance, reason="route_not_covered")]
    return [_measured(max(astray, uncovered), tolerance)]


def compare_connection(permit: Mapping[str, Any], objects: Sequence[Surveyed]) -> list[Finding]:
    """Check that every connection is at an end of the route.

    A main has service connections along its length, so only the nearest one must be.
    """
    ends = [end for path in _route(permit) for end in (path[0], path[-1])]
    if not ends:
        return [not_comparable("not_in_permit")]
    if permit["is_main"]:
        found = [each for each in objects if each.object.kind in _CONNECTIONS]
    else:
        by_kind = ([each for each in objects if each.object.kind == k] for k in _CONNECTIONS)
        found = next(filter(None, by_kind), [])
    if not found:
        return [not_comparable("not_surveyed")]
    measured = [(_to_nearest(each.path(permit), ends), each) for each in found]
    distance, chosen = (min if permit["is_main"] else max)(measured, key=lambda pair: pair[0])
    tolerance = permit["connection_tolerance_m"] + shift_accuracy(chosen.system)
    return [_measured(distance, tolerance, **chosen.source)]


def _to_nearest(path: Sequence[complex], ends: Sequence[complex]) -> float:
    return min(abs(vertex - end) for vertex in path for end in ends)


def _measured(distance: float, tolerance: float, **facts: Any) -> Finding:
    """Judge the distance as it is shown, so that 2.0 m never fails a tolerance of 2 m."""
    shown = round(distance, 1)
    outcome = "difference" if shown > tolerance else "match"
    return {"outcome": outcome, "distance_m": shown, "tolerance_m": tolerance, **facts}


def _route(permit: Mapping[str, Any]) -> list[list[complex]]:
    return [
        _in_metres(permit, [(each["lon"], each["lat"]) for each in line])
        for line in permit["route"]
    ]


def _in_metres(permit: Mapping[str, Any], degrees: Sequence[tuple[float, float]]) -> list[complex]:
    """Project to the NTM zone of the route, where the scale is true."""
    zone = min(NTM_ZONES[-1], max(NTM_ZONES[0], int(permit["route"][0][0]["lon"])))
    axes = [each[0] for each in degrees], [each[1] for each in degrees]
    return list(map(complex, *transform(WGS84, NTM + zone, axes), strict=True))
