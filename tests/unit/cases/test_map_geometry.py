"""Clipping to a case's surroundings, compared with distances on the ellipsoid."""

from __future__ import annotations

from itertools import pairwise
from random import Random

from pyproj import Geod

from services.cases.domain.map_geometry import Surroundings, touches
from tests.support.map_layers import at, square

ROUTE = [at(0, 0), at(120, 40), at(120, 160)]
EARTH = Geod(ellps="WGS84")
ALONG_ROUTE = [each for a, b in pairwise(ROUTE) for each in (a, *EARTH.npts(*a, *b, 60), b)]


def metres(position: tuple[float, float]) -> float:
    return min(EARTH.inv(*position, *each)[2] for each in ALONG_ROUTE)


def test_a_line_is_retained_exactly_where_it_is_within_the_distance() -> None:
    around, dice, cut = Surroundings([ROUTE], 50), Random(1), 0
    for _ in range(60):
        line = [at(dice.uniform(-150, 250), dice.uniform(-150, 250)) for _ in range(3)]
        parts = around.clip(line)
        inside = [each for part in parts for each in part]
        assert all(metres(each) <= 50.1 for each in inside)
        for end in (each for part in parts for each in (part[0], part[-1])):
            is_own = any(EARTH.inv(*end, *own)[2] < 0.1 for own in (line[0], line[-1]))
            assert is_own or metres(end) > 49.5
            cut += not is_own
        assert parts or all(metres(each) > 49.5 for each in line)
    assert cut > 20


def test_pictures_cover_the_route_and_stay_within_the_distance() -> None:
    squares = Surroundings([ROUTE], 50).squares(40)
    assert all(metres((x, y)) <= 50.1 for w, s, e, n in squares for x in (w, e) for y in (s, n))
    for x, y in ALONG_ROUTE:
        assert any(w <= x <= e and s <= y <= n for w, s, e, n in squares)


def test_a_drawn_area_touches_what_it_encloses_but_a_line_does_not() -> None:
    assert touches(square(0, 0, 100), [square(0, 0, 10)], is_area=True)
    assert not touches(square(0, 0, 100), [square(0, 0, 10)])


def test_a_shape_beside_an_area_touches_it_only_if_it_reaches_the_edge():
    triangle = [[(0, 0), (8, 0), (0, 8), (0, 0)]]
    assert touches([(7, 7), (4, 4)], triangle)
    assert touches([(8, -1), (8, 1)], triangle)
    assert not touches([(7, 7), (5, 5)], triangle)
    for path in (
        [(-1, 0), (-3, 0), (4, -4)],
        [(0, -1), (0, -3), (-4, 4)],
        [(9, 0), (11, 0), (4, -4)],
        [(0, 9), (0, 11), (-4, 4)],
    ):
        assert not touches([*path, path[0]], triangle, is_area=True)


def test_a_pipe_between_two_distant_properties_is_cut_in_two():
    around = Surroundings([[at(0, 0)], [at(300, 0)]], 50)
    assert len(around.clip([at(-100, 0), at(400, 0)])) == 2
