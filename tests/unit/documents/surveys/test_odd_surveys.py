"""Slightly irregular survey files: which deviations are ignored and which are reported."""

from __future__ import annotations

import json

import pytest

from services.documents.surveys.survey import recognises
from tests.support.surveys import EAST, NORTH, PIPE, geojson, gmi, kof, sosi
from tests.unit.documents.surveys.test_survey_formats import HEADER
from tests.unit.documents.surveys.test_surveys import faults, report

MANHOLE = "297750.0 6700950.0 12.345"
OBSERVATION = " 03 1          7001     318.3900  99.9900   24.540  1.400\n"


@pytest.mark.parametrize(
    ("format", "plain", "odd"),
    [
        ("sosi", sosi(), sosi().replace("950000 750000 12345", '950000 750000 12345\n! "Kum"')),
        ("kof", kof(), kof() + " 09 91\n 09 99\n"),
        ("gmi", gmi(), gmi().replace(MANHOLE, f"{MANHOLE}\nGUID 7")),
        ("gmi", gmi(), gmi().replace("[END]", "[T_]\n:1\n_FIELDNAMES A\n_FIELDVALUES B\n[END]")),
        ("gmi", gmi(), gmi().replace("[END]", "[+L_]\n[END]")),
        ("kof", kof(system=""), kof(system="0")),
        ("kof", kof([]), kof([]) + OBSERVATION),
        ("kof", kof(joined=[]), kof(joined=[]) + OBSERVATION),
        ("sosi", sosi(), sosi().replace("..OBJTYPE VL", "..OBJTYPE VL\n..ENHET -1")),
        ("gmi", gmi(), gmi().replace(":P 1", ":P 1\nSYMBOL 4")),
    ],
    ids=[
        "a remark",
        "an empty line",
        "a property last",
        "another section",
        "an empty section",
        "system zero",
        "an observation beside a line",
        "an observation beside a point",
        "a negative unit",
        "an unknown property",
    ],
)
def test_irrelevant_content_is_ignored(format: str, plain: str, odd: str) -> None:
    assert odd != plain
    assert report(odd, format).survey == report(plain, format).survey


@pytest.mark.parametrize("row", ["05 7 KUM 6700950 nord 12.5", "05 7 KUM 300 200 12.5"])
def test_kof_row_without_both_coordinates_is_reported(row: str) -> None:
    assert (1, "bad_number") in faults(f"{row}\n{kof()}", "kof")


def test_fixed_column_kof_needs_no_point_names() -> None:
    nameless = kof().replace(" 05 1 ", " 05   ")
    assert report(nameless, "kof") == report(kof(), "kof")


def test_kof_with_an_overflowing_height_is_split_on_whitespace() -> None:
    remarked = kof().replace("  297750.000   12.345", "  297750.000 12.5 ok ")
    assert [[EAST, NORTH, 12.5]] in [shape.at for shape in report(remarked, "kof").shapes]


def test_a_point_as_far_east_as_norway_and_south_of_it_is_outside() -> None:
    assert [code for _, code in faults(gmi([("KUM", EAST, 5_000_000.0, 1.0)]), "gmi")] == [
        "outside"
    ]


def test_a_number_too_large_for_any_system_is_no_coordinate() -> None:
    assert (4, "bad_number") in faults(geojson([("KUM", 1e300, NORTH, 1.0)]), "geojson")


def test_geojson_beyond_the_pole_is_not_in_degrees() -> None:
    assert (
        report(
            geojson([("KUM", 5.0, 91.0, 1.0)], [], system=""), "geojson"
        ).survey.coordinate_system
        is None
    )


def test_ascii_sosi_matches_any_character_set() -> None:
    assert "wrong_charset" not in str(faults(sosi().encode("ascii", "ignore"), "sosi"))


@pytest.mark.parametrize(
    ("geometry", "code"),
    [
        ({"type": "GeometryCollection", "geometries": []}, "no_coordinates"),
        ({"type": "GeometryCollection", "geometries": 7}, "no_coordinates"),
        ({"type": "Circle", "coordinates": [EAST, NORTH]}, "no_coordinates"),
        ({"type": "Point", "coordinates": [EAST, "nord", 1]}, "bad_number"),
        ({"type": "Point", "coordinates": [EAST, NORTH, "høy"]}, "bad_number"),
    ],
)
def test_a_malformed_geometry_is_reported(geometry, code):
    assert (1, code) in faults(json.dumps({"features": [{"geometry": geometry}]}), "geojson")


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ('{1: 2, "features": []}', "not_json"),
        ('{"features": null}', "empty"),
        ('{"crs": {"type": "name"}, "features": []}', "empty"),
    ],
)
def test_only_a_syntax_error_is_reported_as_not_json(text, code):
    assert [each for _, each in faults(text, "geojson")] == [code]


@pytest.mark.parametrize(
    ("format", "text"),
    [
        ("geojson", geojson([("KUM", 5.3, 60.4, 1.0)], [], system="EPSG:4230")),
        ("geojson", geojson(system="EPSG:3006") + geojson()),
        ("kof", kof(system="999").replace("avløp", "UTM 32")),
    ],
    ids=["degrees", "a later layer", "a remark"],
)
def test_nothing_overrides_an_unknown_system(format, text):
    assert report(text, format).survey.coordinate_system is None


@pytest.mark.parametrize("north", [5_000_000.0, NORTH + 39_991_860], ids=["south", "a full turn"])
def test_an_object_outside_norway_is_left_off_the_map(north):
    shapes = report(gmi([("KUM", EAST, north, 1.0)]), "gmi").shapes
    assert [each.code for each in shapes] == ["VL"]


def test_a_polygon_that_ends_at_its_start_is_not_closed_again():
    [shape] = report(kof([], [*PIPE, PIPE[0]], end=" 09 96"), "kof").shapes
    assert len(shape.at) == 4


def test_an_arc_with_two_points_is_drawn_straight():
    text = sosi([], PIPE[:2])
    assert report(text.replace(".KURVE", ".BUEP"), "sosi").shapes == report(text, "sosi").shapes


def test_an_arc_has_no_heights_towards_an_end_without_one():
    text = f"{HEADER}.BUEP 1:\n..NØH\n0 -1000 1\n1000 0 1\n0 1000\n.SLUTT"
    [arc] = report(text, "sosi").shapes
    assert (len(arc.at[1]), len(arc.at[-2])) == (3, 2)


def test_sosi_in_degrees_is_not_read_as_arc_seconds():
    header = HEADER.replace("22", "84").replace("6700000 297000", "0 0")
    [point] = report(f"{header}.PUNKT 1:\n..NØ 6039.41 532.91\n.SLUTT", "sosi").shapes
    assert point.at[0] == pytest.approx([EAST, NORTH], abs=25)


@pytest.mark.parametrize(
    ("head", "is_kof"),
    [
        (b"! Storgata 1\n 09 91\n", True),
        (b"Referat\n05. mai var vi der\n", False),
        (b" 09 91\n\x01\x02 ", False),
    ],
)
def test_kof_is_text_with_records(head, is_kof):
    assert recognises(head, "kof") is is_kof
