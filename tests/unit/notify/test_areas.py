"""The geometry and the name of an outage's area."""

import pytest
import shapely

from services.notify.outages.areas import area_of, covers, encloses, name_without, rings_of


def box(west, south, east, north):
    corners = [(west, south), (east, south), (east, north), (west, north)]
    return [[{"lon": lon, "lat": lat} for lon, lat in corners]]


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        pytest.param(box(4, 0, 5, 9), True, id="a street that crosses it"),
        pytest.param(box(8, 4.5, 12, 9), True, id="one corner inside"),
        pytest.param(box(-1, -1, 10, 10), True, id="around it"),
        pytest.param(box(0, 6, 9, 7), False, id="a parallel street"),
        pytest.param(box(10, 4, 12, 5), False, id="further along the street"),
        pytest.param([], False, id="no area"),
    ],
)
def test_overlap_with_a_street(other, expected):
    street = box(0, 4, 9, 5)
    assert area_of(street).intersects(area_of(other)) is expected


def test_a_polygon_whose_edges_cross_covers_both_of_its_halves():
    corners = [(0, 0), (4, 4), (4, 0), (0, 4)]
    area = area_of([[{"lon": lon, "lat": lat} for lon, lat in corners]])
    assert [covers(area, *at) for at in ((2, 0.5), (2, 3.5), (0.5, 2))] == [True, True, False]


@pytest.mark.parametrize(
    "area",
    [
        pytest.param(area_of(box(5, 60, 6, 61)) - area_of(box(5.4, 60.4, 5.6, 60.6)), id="a hole"),
        pytest.param(shapely.Point(5, 60).buffer(0.1, quad_segs=200), id="800 corners"),
        pytest.param(area_of(box(5, 60, 6, 61)) - area_of(box(5.5, 60.000001, 7, 62)), id="sliver"),
    ],
)
def test_any_area_is_written_as_polygons_that_a_notice_can_hold(area):
    rings = rings_of(area)
    assert all(3 <= len(each) <= 200 for each in rings)
    assert encloses(area_of(rings), area)
    assert encloses(area, area_of(rings))
    assert not covers(area_of(rings), 60, 5.9) or area.interiors


@pytest.mark.parametrize(
    ("name", "ended", "rest"),
    [
        ("Øvre, Nedre og Midtre", ["nedre"], "Øvre, Midtre"),
        ("Øvre, Nedre og Midtre", ["Øvre og Nedre"], "Midtre"),
        ("Øvre og Nedre", ["Nedre 7-9"], "Øvre og Nedre"),
        ("Øvre og Nedre", ["Øvre", "Nedre"], "Øvre og Nedre"),
    ],
)
def test_a_name_loses_only_the_streets_that_have_ended_whole(name, ended, rest):
    assert name_without(name, ended) == rest
