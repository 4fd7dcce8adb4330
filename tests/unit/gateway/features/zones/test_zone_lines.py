"""Parsing of the zone ranges and polygons that an administrator types."""

from __future__ import annotations

import pytest

from gateway.features.zones import zone_lines
from services.cases.contract.operations.zones import ListCaseworkers, ListZones, SetZone
from services.cases.contract.types.zones import Caseworkers, ZoneRange, Zones
from services.chassis.messages import InvalidRequest
from tests.unit.gateway.utility import show_utility

WRITTEN = "4601 1-149\n4601 150\n4601 12/3-40\n4601 7/9-9"


def test_ranges_round_trip() -> None:
    read = [ZoneRange.model_validate(each) for each in zone_lines.ranges(f"\n{WRITTEN}\n\n")]
    assert zone_lines.as_lines(read) == WRITTEN
    assert (read[1].gnr_from, read[1].gnr_to, read[1].bnr_to) == (150, 150, 99_999)
    assert (read[2].bnr_from, read[2].bnr_to) == (3, 40)


def test_polygons_are_separated_by_empty_lines() -> None:
    text = (
        "297000 6700000\n297100,5; 6700000\n297100 6700100\n\n\n1 6400000\n2 6400000\n2 6400001\n"
    )
    first, second = zone_lines.polygons(text)
    assert first[1] == (297100.5, 6700000.0)
    assert len(second) == 3
    assert zone_lines.polygons(zone_lines.as_corners([second])) == [second]


@pytest.mark.parametrize("text", ["4601 1-149\nBergen", "46 1", "4601 a-b", "4601"])
def test_invalid_line_is_reported(text: str) -> None:
    with pytest.raises(InvalidRequest) as refused:
        zone_lines.ranges(text)
    assert refused.value.errors[0].field == "ranges"
    with pytest.raises(InvalidRequest) as refused:
        zone_lines.polygons("1 6400000\nøst nord")
    assert refused.value.errors[0].facts == {"line": 2}


FAR = "597000 6700000\n597100 6700000\n597100 6700100"
AROUND = "100000 6500000\n500000 6500000\n300000 6900000"


@pytest.mark.parametrize(
    ("outline", "sure", "is_questioned"),
    [(FAR, "", True), (FAR, "yes", False), (AROUND, "", False)],
    ids=["far", "confirmed", "around"],
)
@pytest.mark.anyio
async def test_an_outline_far_from_the_utility_is_questioned(
    as_staff, bus, outline, sure, is_questioned
):
    show_utility(bus, centre={"lat": 60.4, "lon": 5.3})
    bus.answer(ListZones, Zones(items=[]))
    bus.answer(ListCaseworkers, Caseworkers(items=[]))
    form = {"code": "nord", "name": "Nord", "polygons": outline, "utm_zone": "32", "sure": sure}
    form |= {"email": "nord@va.example", "phone": "55000000", "seen": ""}
    assert ("301 km unna" in (await as_staff.post("/soner", data=form)).text) == is_questioned
    assert bool(bus.of(SetZone)) != is_questioned


def test_an_overlong_coordinate_is_refused():
    with pytest.raises(InvalidRequest):
        zone_lines.polygons("9" * 400 + " 6700000")
