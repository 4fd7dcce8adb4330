"""A property retains its looked-up coordinates while its cadastral numbers are unchanged."""

from __future__ import annotations

import pytest

from gateway.features.addresses.form_rows import choose_address, pick_value
from gateway.platform.addresses.models import AddressHit
from gateway.ui.form_fields import filled_rows
from gateway.ui.positions import read_position
from gateway.ui.property_points import shown_point, with_point
from services.chassis.norway import Property

PLOT = {"kommunenr": "4601", "gnr": "166", "bnr": "2"}
POINT = "60.3941,5.3291@4601/166/2"
POSITION = "60.3941, 5.3291"
SAVED = {"kommunenr": "4601", "gnr": 166, "bnr": 2, "fnr": 0, "lat": 60.3941, "lon": 5.3291}
SHOWN = {"point": POINT, "position": POSITION, "found": ""}
STREET = "Vannverksgata 17"


def test_saved_point_survives_a_form_round_trip() -> None:
    assert shown_point(SAVED) == SHOWN
    sent = with_point({**PLOT, "fnr": "", **SHOWN})
    again = Property.model_validate({part: value for part, value in sent.items() if value})
    assert (again.lat, again.lon) == (SAVED["lat"], SAVED["lon"])


def test_property_without_coordinates_has_no_point() -> None:
    assert shown_point(PLOT) == {"point": "", "position": "", "found": ""}
    assert with_point({**PLOT, "point": "", "position": ""}) == PLOT
    typed = {"point": "as sent", "position": "as typed", "found": "as found"}
    assert shown_point({**PLOT, **typed}) == typed


@pytest.mark.parametrize("part", PLOT)
def test_changing_a_cadastral_number_drops_the_point(part: str) -> None:
    assert with_point({**PLOT, part: "4602", **SHOWN}) == {**PLOT, part: "4602"}


@pytest.mark.parametrize(
    ("changes", "stays"),
    [
        ({"address": "Storgata 5"}, False),
        ({"address": " vannverksgata  17 "}, True),
        ({"address": ""}, True),
        ({"address": "Storgata 5", "gnr": "35", "bnr": "71"}, True),
    ],
)
def test_changing_the_address_drops_the_looked_up_numbers(
    changes: dict[str, str], *, stays: bool
) -> None:
    saved = {**SAVED, "address": STREET}
    assert shown_point(saved) == {**SHOWN, "found": STREET}, "after a reload too"
    [row] = filled_rows([{**PLOT, "address": STREET, **shown_point(saved), **changes}])
    assert ("gnr" in row, "bnr" in row) == (stays, stays)
    assert ("lat" in row) is (stays and "gnr" not in changes)


def test_manually_moved_point_overrides_the_lookup() -> None:
    moved = {**PLOT, "bnr": "3", "point": POINT, "position": "60,39500 5,33000"}
    assert with_point(moved) == {**PLOT, "bnr": "3", "lat": "60.39500", "lon": "5.33000"}
    assert with_point({**PLOT, "point": POINT, "position": ""}) == PLOT, "taken away"


@pytest.mark.parametrize("written", ["her", "60.39", "60.39, øst", "1, 2"])
def test_invalid_position_is_refused_and_redisplayed(written: str) -> None:
    row = with_point({**PLOT, "point": "", "position": written})
    with pytest.raises(ValueError, match=r"lat|lon"):
        Property.model_validate(row)
    assert shown_point(row)["position"] == written


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("60.3913, 5.3221", ("60.3913", "5.3221")),
        ("60.3913,5.3221", ("60.3913", "5.3221")),
        (" 60,3913 5,3221 ", ("60.3913", "5.3221")),
        ("60,3913; 5,3221", ("60.3913", "5.3221")),
        ("60 5", ("60", "5")),
        ("60.3913", None),
        ("60.39130N 5.32210Ø", ("60.39130", "5.32210")),
        ("", None),
    ],
)
def test_position_is_parsed_in_common_formats(written: str, read: tuple[str, str] | None) -> None:
    assert read_position(written) == read


@pytest.mark.parametrize("point", ["60.39", "x,y", "1,1", "60.39,5.33,7", "nan,nan", ",", "<,>"])
def test_invalid_hidden_point_is_dropped(point: str) -> None:
    assert with_point({**PLOT, "point": f"{point}@4601/166/2"}) == PLOT


def test_point_alone_is_not_a_property() -> None:
    assert filled_rows([{"point": POINT}]) == []


def test_address_hit_button_includes_the_coordinates() -> None:
    place = Property(kommunenr="4601", gnr=166, bnr=2, fnr=31)
    hit = AddressHit(address=STREET, postcode="5003", town="FJORDBY",
                     municipality="FJORDBY", property=place, lat=60.3941, lon=5.3291)  # fmt: skip
    which = pick_value("properties", 1, hit).removeprefix("pick:properties:")
    rows = choose_address(which, [{"gnr": "1"}, {"address": "vann", "point": ""}])
    assert rows[0] == {"gnr": "1"}
    assert rows[1] == {**PLOT, "fnr": "31", "address": STREET, **SHOWN, "found": STREET}
    bare = pick_value("properties", 0, hit.model_copy(update={"lat": None, "lon": None}))
    [row] = choose_address(bare.removeprefix("pick:properties:"), [{}])
    assert (row["point"], row["position"]) == ("", "")
