"""Reading the pipes and areas of a map layer."""

from __future__ import annotations

import json
from typing import Any

import pytest

from services.documents.surveys.layer import layer_lines
from tests.support.map_layers import at, collection, feature, square

HEAD = """.HODE
..TEGNSETT ISO8859-10
..TRANSPAR
...KOORDSYS 22
...ORIGO-NØ 6700000 297000
...ENHET 1
"""
PIPES = f"""{HEAD}.KURVE 1:
..OBJTYPE Avløpsledning
..TEMA SP
..DIMENSJON 160
..MATERIALE "PVC U"
..NØ
0 0
0 100
.PUNKT 2:
..OBJTYPE Kum
..NØ
0 0
.SLUTT
"""
AREAS = f"""{HEAD}.FLATE 9:
..NAVN "Blåtjørn"
..REF :1 :-2 (:3)
..NØ
5 5
.KURVE 1:
..NØ
0 0 0 100 100 100
.KURVE 2:
..NØ
0 0 100 0 100 100
.KURVE 3:
..NØ
40 40 40 60 60 60 40 40
.SLUTT
"""
LINE = feature("LineString", [at(0, 0), at(10, 0)])
IN_METRES = feature("LineString", [[297000, 6700000], [297100, 6700000]])
SWAPPED = feature("LineString", [[6700000, 297000], [6700000, 297100]])


def sosi(text: str) -> bytes:
    return text.encode("iso8859-10")


def read(content: bytes, kind: str) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    outcome, *batches = map(json.loads, filter(None, layer_lines(content, kind)))
    return outcome, [each for batch in batches for each in batch]


def test_a_sosi_pipe_has_its_attributes_and_degrees() -> None:
    outcome, [pipe] = read(sosi(PIPES), "pipes")
    [[start, _]] = pipe.pop("paths")
    assert outcome == {"objects": 1, "skipped": 1}
    assert pipe == {"name": "SP", "network": "sewage", "dimension": "160", "material": "PVC U"}
    assert start == pytest.approx([5.316, 60.385], abs=0.002)
    [same] = read(collection(IN_METRES, crs="urn:ogc:def:crs:EPSG::25832"), "pipes")[1]
    assert same["paths"][0][0] == start


def test_a_sosi_surface_is_assembled_from_its_curves() -> None:
    outcome, [area] = read(sosi(AREAS), "areas")
    assert (outcome["skipped"], area["name"]) == (0, "Blåtjørn")
    assert [len(ring) for ring in area["paths"]] == [5, 4]


def test_a_hole_that_names_a_surface_is_that_surfaces_outline() -> None:
    island = ".FLATE 8:\n..REF :3\n(:4)\n.KURVE 4:\n..NØ\n42 50 42 55 45 55 42 50\n.SLUTT"
    _, areas = read(sosi(AREAS.replace("(:3)", "(:8)").replace(".SLUTT", island)), "areas")
    assert [[len(ring) for ring in each["paths"]] for each in areas] == [[5, 4], [4, 4]]


def test_geojson_has_one_object_for_each_line_and_polygon() -> None:
    lines = [[at(0, 0), at(9, 0)], [at(0, 5), at(9, 5)]]
    polygons = [[square(0, 0, 50), square(0, 0, 20)], [square(0, 0, 5)], [square(200, 0, 5)]]
    content = collection(
        feature("MultiLineString", lines, tema="Vannledning", dim=110, material="PE"),
        feature("MultiPolygon", polygons, navn="Sone"),
        {"type": "Feature", "properties": None, "geometry": None},
    )
    outcome, pipes = read(content, "pipes")
    assert outcome == {"objects": 2, "skipped": 2}
    assert {(each["network"], each["dimension"]) for each in pipes} == {("water", "110")}
    assert [len(each["paths"]) for each in read(content, "areas")[1]] == [2, 1, 1]


@pytest.mark.parametrize(
    ("content", "kind", "fault"),
    [
        (b"%PDF-1.7", "pipes", "format"),
        (b'{"objects": {"a": {"geometries": []}}, "type": "Topology"}', "pipes", "other_format"),
        (b'{"geometryType": "esriGeometryPolyline", "features": []}', "pipes", "other_format"),
        (b'<?xml version="1.0"?><kml>', "pipes", "other_format"),
        (collection(LINE, exceededTransferLimit=True), "pipes", "incomplete"),
        (collection(LINE, properties={"exceededTransferLimit": True}), "pipes", "incomplete"),
        (collection(LINE, numberMatched=2, numberReturned=1), "pipes", "incomplete"),
        (collection(LINE, totalFeatures="2"), "pipes", "incomplete"),
        (collection(LINE, links=[{"rel": "next"}]), "pipes", "incomplete"),
        (collection(LINE)[:-9], "pipes", "cut_off"),
        (collection(feature("LineString", [["x", 1], [2, 3]])), "pipes", "bad_number"),
        (collection(IN_METRES), "pipes", "no_system"),
        (collection(feature("LineString", [[5, 95], [5, 96]])), "pipes", "no_system"),
        (collection(LINE, crs="EPSG:25832"), "pipes", "outside_norway"),
        (sosi(PIPES.replace("0 100", "x 100 5")), "pipes", "bad_number"),
        (collection(IN_METRES, crs="EPSG:3006"), "pipes", "unknown_system"),
        (collection(SWAPPED, crs="EPSG:25832"), "pipes", "outside_norway"),
        (collection(LINE), "areas", "no_areas"),
        (sosi(AREAS), "pipes", "no_pipes"),
        (sosi(AREAS.replace(" :-2", "")), "areas", "open_area"),
        (sosi(AREAS.replace(":1 :-2", ":7")), "areas", "open_area"),
        (sosi(AREAS.replace(":1 :-2 (:3)", ":7")), "areas", "open_area"),
        (sosi(PIPES.replace(".SLUTT", ".TRASE 5:\n..REF :1 :7\n.SLUTT")), "pipes", "damaged"),
        (sosi(PIPES.replace("...ENHET 1\n", "")), "pipes", "no_unit"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_an_unusable_file_is_refused_with_the_cause(content: bytes, kind: str, fault: str) -> None:
    outcome, objects = read(content, kind)
    assert (outcome["fault"], objects) == (fault, [])


@pytest.mark.parametrize("total", [1, "unknown"])
def test_a_whole_export_from_a_server_is_accepted(total):
    content = collection(LINE, numberMatched=total, exceededTransferLimit=False)
    assert read(content, "pipes")[0] == {"objects": 1, "skipped": 0}


def test_nested_and_overlapping_parts_are_not_holes():
    parts = [[square(0, 0, 50)], [square(0, 0, 20)], [square(0, 60, 20), square(0, 60, 5)]]
    polygons = [{"type": "Polygon", "coordinates": rings} for rings in parts]
    mixed = {"geometry": {"type": "GeometryCollection", "geometries": polygons}}
    edge_of_hole = feature("LineString", square(0, 60, 5))
    for zones in (feature("MultiPolygon", parts), mixed):
        _, areas = read(collection(zones, edge_of_hole), "areas")
        assert [len(each["paths"]) for each in areas] == [1, 1, 2]
    assert read(collection(mixed, LINE), "pipes")[0] == {"objects": 1, "skipped": 1}


@pytest.mark.parametrize(
    ("name", "attributes", "expected"),
    [
        ("", {"FCODE": "SPO", "DN": 160}, ("sewage", "160", "")),
        ("", {"FCODE": "AFO", "Rørdimensjon": "Ø400"}, ("combined", "400", "")),
        ("", {"TEMA": "VLP", "RØRMATERIALE": "PE100", "DIM": 0}, ("water", "", "PE100")),
        ("", {"TEMA": "VL", "DIM": -9999, "MATERIALE": "-1"}, ("water", "", "")),
        ("", {"OBJTYPE": "Spillvassleidning"}, ("sewage", "", "")),
        ("", {"OBJTYPE": "Overvassleidning", "innvendig_diameter": 300}, ("stormwater", "300", "")),
        ("Vann og avløp", {"bruk": "Spillvann", "navn": "Vassbakken"}, ("other", "", "")),
        ("Vannverket", {"OBJTYPE": "Avløpsledning"}, ("other", "", "")),
        ("VL_SP_OV", {}, ("other", "", "")),
        ("Kjølevann", {"MATERIALE": ["PE", "PVC"]}, ("other", "", "")),
        ("Vann", {"DIME_12345": 160}, ("water", "", "")),
        ("Vann", {"UTVENDIGDI": 110}, ("water", "110", "")),
        ("Avløp felles", {"TYPE": "Ledning"}, ("combined", "", "")),
    ],
)
def test_pipes_are_described_with_the_surveys_codes(name, attributes, expected):
    [pipe] = read(collection(LINE | {"properties": attributes}, name=name), "pipes")[1]
    assert (pipe["network"], pipe["dimension"], pipe["material"]) == expected


@pytest.mark.parametrize("height", [float("nan"), -1.797e308, "NaN"])
def test_unknown_heights_and_empty_objects_do_not_stop_the_import(height):
    pipe = feature("MultiLineString", [[], [(*at(0, 0), height), (*at(9, 0), 4)]])
    empty = [feature(kind, [[]]) for kind in ("LineString", "MultiLineString", "Polygon")]
    content = collection(pipe, *empty, feature("Point", [height, height]))
    assert read(content, "pipes")[0] == {"objects": 1, "skipped": 4}
    assert read(sosi(PIPES.replace("0 100", f"0 100 {height}")), "pipes")[0]["objects"] == 1


def test_damage_in_a_one_line_file_is_located_by_object():
    content = collection(LINE, LINE, feature("LineString", [["x", 1], [2, 3]]))
    assert read(content, "pipes")[0]["facts"] == {"line": 1, "objects": 2}


def test_a_link_to_itself_does_not_make_an_export_incomplete():
    assert read(collection(LINE, links=[{"rel": "self"}]), "pipes")[0]["objects"] == 1


@pytest.mark.parametrize("limit", ["MAX_LAYER_OBJECTS", "MAX_VERTICES"])
def test_a_layer_may_reach_its_limits_but_not_exceed_them(monkeypatch, limit):
    monkeypatch.setattr(f"services.documents.surveys.layer.{limit}", 2)
    bent = feature("LineString", [at(0, 0), at(9, 0), at(9, 9)])

    assert read(collection(LINE, LINE), "pipes")[0]["objects"] == 2
    assert read(collection(LINE, LINE, bent), "pipes")[0]["fault"] == "too_large"


def test_small_objects_share_a_batch():
    _counts, *batches, _end = layer_lines(collection(LINE, LINE), "pipes")
    assert len(batches) == 1
