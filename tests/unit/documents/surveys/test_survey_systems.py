"""Coordinate systems: agreement with EPSG, transformations, and the default for a survey."""

from __future__ import annotations

from math import dist

import pytest
from pyproj import CRS, Geod, Transformer

from services.documents.previews.rules import survey_map
from services.documents.surveys import systems
from tests.support.surveys import EAST, NORTH, PLACE, WRITERS, geojson, sosi
from tests.unit.documents.surveys.test_surveys import faults, report


@pytest.mark.parametrize("epsg", systems.SUPPORTED)
def test_each_definition_agrees_with_the_epsg_registry(epsg: int) -> None:
    area = CRS(epsg).area_of_use
    lon, lat = (area.west + area.east) / 2, min(max(area.south, 61), area.north)
    east, north = Transformer.from_crs(4326, epsg, always_xy=True).transform(lon, lat)

    (our_lon,), (our_lat,) = systems.to_degrees(epsg, ([east], [north]))

    # EPSG has several datum shifts for ED50, and picks one by place.
    tolerance = 50 if epsg - systems.ED50_UTM in systems.UTM_ZONES else 0.02
    assert Geod(ellps="GRS80").inv(lon, lat, our_lon, our_lat)[2] < tolerance


@pytest.mark.parametrize(("epsg", "horizontal"), systems.HORIZONTAL_PART.items())
def test_each_compound_code_has_that_horizontal_part(epsg: int, horizontal: int) -> None:
    name = CRS(epsg).to_2d().name.removesuffix(" (N-E)")
    assert CRS(horizontal).name in (name, name.replace("ETRS89-NOR [EUREF89]", "ETRS89"))


@pytest.mark.parametrize(
    ("words", "epsg"),
    [
        ("NORWAY-EUREF89 UTM 32", 25832),
        ("EUR89 33", 25833),
        ("EUREF89 sone 35", 25835),
        ("EUR89 NTM 10", 5110),
        ("EUR89 NTM 32", None),
        ("ETRS_1989_NTM_Zone_10", 5110),
        ("ED50_UTM32", 23032),
        ("WGS 84 / UTM zone 32N", 32632),
        ("Spatial Reference ID (SRID): 25833", 25833),
        ("urn:ogc:def:crs:EPSG:6.6:25832", 25832),
        ("urn:ogc:def:crs,crs:EPSG::25832,crs:EPSG::5941", 25832),
        ("urn:ogc:def:crs:OGC:1.3:CRS84", 4326),
        ("EPSG:5950", 5110),
        ("urn:ogc:def:crs:EPSG::11022", 25832),
        ("EPSG:11017", 25835),
        ("EPSG:10875", 4258),
        ("European Datum 1950 UTM 32", 23032),
        ("+proj=utm +zone=32 +ellps=intl +units=m", 23032),
        ("+proj=utm +zone=32 +ellps=GRS80 +units=ft", None),
        ("Projection UTM\nZone 32\nDatum EUR_M\nSpheroid INT1909", 23032),
        ("Projection UTM\nZone 32\nDatum ETR89\nSpheroid GRS80", 25832),
        ("Projection UTM\nZone 32\nDatum DHDN\nUnits METERS", None),
        ("Projection UTM\nZone 32\nDat", None),
        ("Projection UTM\nZone 32\nSpheroid CLARKE1866", None),
        ("NGO48 UTM 32", None),
        ("WGS 72 / UTM zone 32N", None),
        ("UTM 32, høydedatum NN2000", 25832),
        ("UTM 99, EPSG:27700", None),
        ("EUREF89 UTM", None),
    ],
)
def test_systems_in_words(words: str, epsg: int | None) -> None:
    assert systems.from_free_text(words) == epsg


def test_systems_by_sosi_number() -> None:
    codes = {"22": 25832, "32": 23032, "63": 32633, "205": 5105, "3": 27393, "84": 4258}
    assert {code: systems.of_sosi(code) for code in codes} == codes
    assert [systems.of_sosi(code) for code in ("x", "", "2" * 5000)] == [None] * 3


@pytest.mark.parametrize(
    ("format", "named", "epsg"),
    [
        ("sosi", "23", 25833),
        ("sosi", "1", 27391),
        ("kof", "205", 5105),
        ("gmi", "25835", 25835),
        ("geojson", "", 4326),
        ("geojson", "EPSG:3857", 3857),
    ],
)
def test_another_system_is_transformed_before_the_checks(
    format: str, named: str, epsg: int
) -> None:
    there = Transformer.from_crs(25832, epsg, always_xy=True).transform
    near, far = ("KUM", *there(EAST, NORTH), 4.0), ("VL", *there(EAST + 110, NORTH), 4.0)

    found = report(WRITERS[format]([near], [far], system=named), format)

    assert [fault.code for fault in found.survey.faults] == ["far_away"]
    assert (found.survey.coordinate_system, found.survey.checked_in) == (
        f"EPSG:{epsg}",
        "EPSG:25832",
    )
    assert dist(found.shapes[1].at[0], [EAST, NORTH, 4.0]) < 0.02


@pytest.mark.parametrize("format", WRITERS)
def test_without_a_system_the_utilitys_is_assumed_with_a_notice(format: str) -> None:
    found = report(WRITERS[format](system=""), format)

    assert found.survey.ok
    assert [(f.code, f.severity) for f in found.survey.faults] == [("system_missing", "notice")]
    lon, lat, _ = survey_map(found.survey.checked_in, found.shapes).features[1].geometry.coordinates
    assert (lat, lon) == pytest.approx(PLACE, abs=2e-4)


def test_the_assumed_system_is_used_for_the_distance_check() -> None:
    text = sosi([("KUM", EAST + 110, NORTH, 1.0)], system="")
    assert [code for _, code in faults(text, "sosi")] == ["system_missing", "far_away"]


def test_nothing_is_assumed_when_the_points_would_be_outside_norway() -> None:
    in_ntm = ("KUM", 111_619.0, 1_155_622.0, 1.0)
    found = report(geojson([in_ntm], [("VL", *in_ntm[1:])], system=""), "geojson")

    assert [(f.code, f.severity) for f in found.survey.faults] == [("system_missing", "error")]
    assert (found.survey.ok, found.survey.checked_in, found.shapes) == (False, None, [])


def test_a_survey_that_lacks_some_of_its_objects_is_refused():
    one_page = geojson().replace('"features"', '"numberMatched": 9, "features"', 1)
    assert faults(one_page, "geojson") == [(None, "incomplete")]
    dangling = sosi().replace(".SLUTT", ".TRASE 98:\n..REF :99\n.SLUTT")
    assert [code for _, code in faults(dangling, "sosi")] == ["incomplete"]


def test_the_initials_nn_name_no_height_system() -> None:
    assert systems.height_datum_of("Målt av NN i mai") is None
