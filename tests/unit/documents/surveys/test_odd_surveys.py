"""Slightly irregular survey files: which deviations are ignored and which are reported."""

from __future__ import annotations

import pytest

from tests.support.surveys import EAST, NORTH, geojson, gmi, kof, sosi
from tests.unit.documents.surveys.test_surveys import faults, report

MANHOLE = "297750.0 6700950.0 12.345"


@pytest.mark.parametrize(
    ("format", "plain", "odd"),
    [
        ("sosi", sosi(), sosi().replace("950000 750000 12345", '950000 750000 12345\n! "Kum"')),
        ("kof", kof(), kof() + " 09 91\n 09 99\n"),
        ("gmi", gmi(), gmi().replace(MANHOLE, f"{MANHOLE}\nGUID 7")),
        ("gmi", gmi(), gmi().replace("[END]", "[T_]\n:1\n_FIELDNAMES A\n_FIELDVALUES B\n[END]")),
        ("gmi", gmi(), gmi().replace("[END]", "[+L_]\n[END]")),
    ],
    ids=["a remark", "an empty line", "a property last", "another section", "an empty section"],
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
