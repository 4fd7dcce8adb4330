"""Assembly of polygons from boundary lines that come in any order and direction."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from services.chassis.geometry import area_of, contains, signed_area

Position = tuple[float, float]
Ring = list[Position]
_MIN_POSITIONS = 4


def closed_rings(lines: Sequence[Ring]) -> list[Ring] | None:
    """Join lines end to end into closed rings; None if a ring has a gap."""
    at_end: dict[Position, list[int]] = defaultdict(list)
    for number, line in enumerate(lines):
        at_end[line[0]].append(number)
        at_end[line[-1]].append(number)
    rings, used = [], set()
    for number, line in enumerate(lines):
        if number in used:
            continue
        used.add(number)
        ring = list(line)
        while ring[0] != ring[-1]:
            following = next((each for each in at_end[ring[-1]] if each not in used), None)
            if following is None:
                return None
            used.add(following)
            more = lines[following]
            ring += more[1:] if more[0] == ring[-1] else more[-2::-1]
        if len(ring) >= _MIN_POSITIONS:
            rings.append(ring)
    return rings


def polygons_of(rings: Sequence[Ring]) -> list[list[Ring]]:
    """Group rings into an anticlockwise outer ring and its clockwise holes (RFC 7946)."""
    polygons: list[list[Ring]] = []
    for ring in sorted(rings, key=lambda each: -area_of(each)):
        anticlockwise = ring if signed_area(ring) > 0 else ring[::-1]
        (ax, ay), (bx, by) = ring[:2]
        midpoint = ((ax + bx) / 2, (ay + by) / 2)  # rings may share a corner, but not an edge
        for polygon in polygons:
            if sum(contains(each, midpoint, on_edge=False) for each in polygon) % 2:
                polygon.append(anticlockwise[::-1])
                break
        else:
            polygons.append([anticlockwise])
    return polygons
