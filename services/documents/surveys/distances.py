"""Distances between lines in a plane. A position is a complex number: east + north * 1j."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from math import ceil, inf

Path = Sequence[complex]
_Segment = tuple[complex, complex]
_STEP = 0.25
"""Metres between the positions that are measured along a line."""
_MOST_STEPS = 20_000
_FIRST_LOOKS = 20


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
    step, samples = max(_STEP, length / _MOST_STEPS), []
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
