"""Each survey format, as its specification and real programs have it. The files are made up."""

from __future__ import annotations

import json
from collections.abc import Iterator
from math import hypot

import pytest

from services.documents.contract.surveys import SurveyReport
from services.documents.inspection.subject import Rejected
from tests.support.surveys import EAST, GOOD, NORTH, PIPE, WRITERS, geojson, gmi, kof, sosi
from tests.unit.documents.isolated import end_servers, inspect_survey

HEADER = ".HODE\n..TRANSPAR\n...KOORDSYS 22\n...ORIGO-NØ 6700000 297000\n...ENHET 0.01\n"
CRS = {"type": "name", "properties": {"name": "EPSG:25832"}}
POINT = {"type": "Point", "coordinates": [EAST, NORTH, 1]}
RING = [[EAST, NORTH, 1], [EAST + 1, NORTH, 1], [EAST, NORTH + 1, 1], [EAST, NORTH, 1]]


@pytest.fixture(autouse=True, scope="module")
def _servers() -> Iterator[None]:
    yield
    end_servers()


def passed(content: str | bytes, format: str) -> SurveyReport:
    """Assert that the file has no faults and return its report."""
    report = inspect_survey(content, format)
    assert report.survey.faults == []
    return report


def groups(text: str) -> SurveyReport:
    return passed(f"{HEADER}{text}\n.SLUTT\n", "sosi")


def fault_codes(content: str, format: str) -> list[str]:
    return [fault.code for fault in inspect_survey(content, format).survey.faults]


@pytest.mark.parametrize("format", GOOD)
@pytest.mark.parametrize(
    ("line_end", "encoding", "padding"),
    [
        ("\r\n", "utf-8", ""),
        ("\r", "utf-8-sig", ""),
        ("\r\n", "cp1252", "\x1a"),
        ("\n", "utf-8", "\0"),
    ],
)
def test_line_ends_and_padding(format: str, line_end: str, encoding: str, padding: str) -> None:
    text = GOOD[format].replace("..TEGNSETT UTF-8", "").replace("\n", line_end) + padding
    assert passed(text.encode(encoding), format) == passed(GOOD[format], format)


@pytest.mark.parametrize("format", ["kof", "gmi", "geojson"])
def test_utf_16(format: str) -> None:
    assert passed(GOOD[format].encode("utf-16"), format) == passed(GOOD[format], format)


@pytest.mark.parametrize(("format", "other"), [(a, b) for a in GOOD for b in GOOD if a != b])
def test_a_parser_refuses_the_other_formats(format: str, other: str) -> None:
    with pytest.raises(Rejected, match="type_mismatch"):
        inspect_survey(GOOD[other], format)


def test_sosi_with_a_full_header_and_sami_letters() -> None:
    text = sosi([("Kum Čáhci", EAST, NORTH, 1.0)], charset="ISO8859-10")
    assert "..OMRÅDE" in text
    assert passed(text.encode("iso8859-10"), "sosi").shapes[1].code == "Kum Čáhci"


def test_sosi_in_a_seven_bit_character_set() -> None:
    text = sosi([("Utløp", EAST, NORTH, 1.0)], charset="ND7")
    report = passed(text.translate(str.maketrans("ÆØÅæøå", "[\\]{|}")), "sosi")
    assert report.survey.objects == {"utlop": 1, "ledning": 1}


@pytest.mark.parametrize(
    ("group", "at"),
    [
        ("..ENHET-H 0.001\n..NØH\n100 200 12500", [297002, 6700001, 12.5]),
        ("..ENHET 0.001\n..NØH\n1000 2000 1250", [297002, 6700001, 12.5]),
        ("..DIMENSJON\n...ENHET 5\n..NØH\n100 200 1250", [297002, 6700001, 12.5]),
        ("..NØD\n100 200 1250", [297002, 6700001, -12.5]),
        ("..NØ\n100 200 1250", [297002, 6700001, 12.5]),
        ("..OBJTYPE Kum ..NØH 100 200 1250 ...KP 1", [297002, 6700001, 12.5]),
        ("..NAVN 'Se ..NØ 1 2!' ! og\n..NØH 100 200 1250 ! \"målt\"", [297002, 6700001, 12.5]),
    ],
)
def test_sosi_units_and_elements(group: str, at: list[float]) -> None:
    assert [shape.at for shape in groups(f".PUNKT 1:\n{group}").shapes] == [[at]]


def test_sosi_coordinates_continue_after_a_node() -> None:
    report = groups(".KURVE 1:\n..NØH\n1 1 1 ...KP 1\n2 2 2 3 3 3\n..NØH 4 4 4")
    assert (report.survey.points, report.survey.lines) == (4, 1)


def test_sosi_with_half_a_coordinate() -> None:
    text = f"{HEADER}.KURVE 1:\n..NØH\n1 1 1 2\n.SLUTT"
    assert fault_codes(text, "sosi") == ["bad_number"]


def test_sosi_in_arc_seconds() -> None:
    header = HEADER.replace("22", "84").replace("6700000 297000", "0 0")
    text = f"{header}.PUNKT 1:\n..NØH 21741876 1918476 100\n.SLUTT"
    assert passed(text, "sosi").shapes[0].at[0][:2] == pytest.approx([EAST, NORTH], abs=25)


def test_sosi_swarm_symbol_and_text() -> None:
    report = groups(
        ".SVERM 1:\n..OBJTYPE Sluk\n..NØH\n1 1 1\n2 2 2\n"
        ".SYMBOL 2:\n..OBJTYPE Kum\n..NØH\n3 3 3\n3 3 3\n4 3 3\n"
        ".TEKST 3:\n..STRENG Kum\n..NØ\n5 5"
    )
    assert report.survey.objects == {"sluk": 2, "kum": 1}


@pytest.mark.parametrize(
    ("group", "measured", "reaches"),
    [
        (".BUEP 1:\n..NØH\n0 -1000 1\n1000 0 1\n0 1000 1", 3, (0, 10)),
        (".BUEP 1:\n..NØH\n0 -1000 1\n-1000 0 1\n0 1000 1", 3, (-10, 0)),
        (".SIRKELP 1:\n..NØH\n0 -1000 1\n1000 0 1\n0 1000 1", 3, (-10, 10)),
        (".BUE 1:\n..RADIUS 10\n..NØH\n0 -1000 1\n1000 0 1", 2, (0, 10)),
        (".BUE 1:\n..RADIUS -10\n..STORBUE 1\n..NØH\n0 -1000 1\n1000 0 1", 2, (-10, 10)),
    ],
)
def test_sosi_arcs_are_round(group: str, measured: int, reaches: tuple[int, int]) -> None:
    report = groups(group)
    offsets = [(east - 297_000, north - 6_700_000) for east, north, _ in report.shapes[0].at]

    assert (report.survey.points, report.survey.lines) == (measured, 1)
    assert len(offsets) >= 10
    assert [hypot(*each) for each in offsets] == pytest.approx([10] * len(offsets), abs=0.001)
    northings = [north for _, north in offsets]
    assert (min(northings), max(northings)) == pytest.approx(reaches, abs=0.05)


def test_sosi_surface_is_one_object_drawn_as_its_boundary() -> None:
    report = groups(
        ".FLATE 1:\n..OBJTYPE Fordrøyningsbasseng\n..REF :2\n:-3\n..NØ\n5 5\n"
        ".KURVE 2:\n..NØH\n0 0 1\n0 100 1\n100 100 1\n.KURVE 3:\n..NØH\n0 0 1\n100 100 1"
    )
    assert report.survey.objects == {"annet": 2, "basseng": 1}
    assert [len(shape.at) for shape in report.shapes if shape.kind == "basseng"] == [3, 2]


@pytest.mark.parametrize(
    ("attributes", "kind"),
    [
        ("..OBJTYPE Sandfangskum\n..EGS_PUNKT\n...P_TEMA XYZ", "kum"),
        ("..OBJTYPE Koblingspunkt\n..EGS_PUNKT\n...P_TEMA KRN", "stoppekran"),
        ("..EGS_PUNKT\n...P_TEMA DIV\n...TYPE DB45", "bend"),
    ],
)
def test_the_first_known_code_names_the_object(attributes: str, kind: str) -> None:
    assert groups(f".PUNKT 1:\n{attributes}\n..NØH 1 1 1").survey.objects == {kind: 1}


def kof_lines(*rows: str) -> list[list[float]]:
    """Return the vertex heights of each shape. A row is a program block or `height [suffix]`."""
    records = [
        row
        if row.startswith(" 09")
        else f" 05 P          VL        6700950.000  297750.000{row:>9}"
        for row in rows
    ]
    text = "\n".join([kof([], []), *records]).replace("*", " 37")
    return [[at[2] for at in shape.at] for shape in passed(text, "kof").shapes]


@pytest.mark.parametrize(
    ("rows", "lines"),
    [
        ([" 09 72", *"123456", " 09 99"], [[1, 3, 5], [2, 4, 6]]),
        ([" 09_83", *"123456789", " 09_99"], [[1, 6, 7], [2, 5, 8], [3, 4, 9]]),
        ([" 09 91", *"12", " 09 91", *"34", " 09 99"], [[1, 2], [3, 4]]),
        ([" 09 91", *"12", " 09 94", *"34", " 09 99"], [[1, 2], [3], [4]]),
        ([" 09 91", "1", "        2*", "3", " 09 99"], [[1, 3], [2]]),
        ([" 09 91", "1", "2*", "3", " 09 99"], [[1, 3], [2]]),
        ([" 09 91", "1", " 09 9100 er fritekst", "2", " 09 99"], [[1, 2]]),
    ],
    ids=["saw", "wave", "no end", "swarm", "single point", "single point by words", "free text"],
)
def test_kof_lines(rows: list[str], lines: list[list[int]]) -> None:
    assert kof_lines(*rows) == lines


def test_kof_polygon_is_closed_on_the_map() -> None:
    report = passed(kof([], end=" 09 96"), "kof")
    assert report.shapes[0].at == [list(point[1:]) for point in (*PIPE, PIPE[0])]
    assert report.survey.points == 3


@pytest.mark.parametrize("start", [" 09_91\n 09_99\n", "Innmåling Storgata 1\n"])
def test_kof_may_begin_with_a_line_code_or_a_title(start: str) -> None:
    assert passed(start + kof(), "kof").survey.points == 4


def test_kof_row_without_an_easting_is_no_point() -> None:
    report = inspect_survey(
        kof() + " 05 69217      8245      6700950.715                4.593", "kof"
    )
    assert (report.survey.points, [f.code for f in report.survey.faults]) == (4, ["bad_number"])


def test_kof_height_beyond_its_column_keeps_its_last_digit() -> None:
    assert passed(kof().replace("  12.345", "   12.345"), "kof").shapes[1].at[0][2] == 12.345


def test_kof_with_observations_only() -> None:
    text = " 02 TP1        1000\n 03 1          7001     318.3900  99.9900   24.540  1.400\n"
    assert fault_codes(text, "kof") == ["observations_only"]


def test_gmi_heights_flags_polygons_and_labels() -> None:
    text = gmi().replace("/XYZ\n297750.0 6700950.0 12.345", "/XYH 2.5\n297750.0 6700950.0 B")
    more = (
        "[Y_]\n_FIELDNAMES S_FCODE;\n[+Y_]\n:Y 1\n_FIELDVALUES BFD;\n/XYZ\n"
        + "".join(f"{east} {north} {height} R1 2.0\n" for east, north, height in RING[:3])
        + "[+T_]\n:T 1\n_label Kum\n/XYZ\n1 1 1\n[END]"
    )
    report = passed(text.replace("[END]", more), "gmi")

    assert report.survey.objects == {"kum": 1, "ledning": 1, "basseng": 1}
    assert [shape.at for shape in report.shapes[1:]] == [RING, [[EAST, NORTH, 2.5]]]


def test_gmi_without_a_height_says_so() -> None:
    text = gmi().replace("/XYZ\n297750.0 6700950.0 12.345", "/XY\n297750.0 6700950.0")
    assert fault_codes(text, "gmi") == ["height_missing"]


@pytest.mark.parametrize(
    "header", ["COSYS EUR89 32", "COSYS_EPSG 5972", "COSYS_EPSG 0\nCOSYS UTM32"]
)
def test_gmi_systems(header: str) -> None:
    text = gmi().replace("COSYS_EPSG 25832", header)
    assert passed(text, "gmi").survey.coordinate_system == "EPSG:25832"


def collection(*geometries: object, crs: object = CRS, **properties: str) -> dict[str, object]:
    features = [{"properties": properties, "geometry": each} for each in geometries]
    return {"features": features, "type": "FeatureCollection", "crs": crs}


@pytest.mark.parametrize(
    ("document", "objects"),
    [
        (collection({"type": "MultiPolygon", "coordinates": [[RING], [RING]]}), {"annet": 2}),
        (collection({"type": "GeometryCollection", "geometries": [POINT] * 2}), {"annet": 2}),
        (collection(POINT, FCODE="KUM", note='"features": ['), {"kum": 1}),
        ({"Kum": collection(POINT), "Sluk": collection(POINT)}, {"kum": 1, "sluk": 1}),
        ([collection(POINT), collection(POINT)], {"annet": 2}),
        ({"type": "Feature", "geometry": {**POINT, "crs": CRS}}, {"annet": 1}),
        (collection(POINT, crs={"type": "EPSG", "properties": {"code": 25832}}), {"annet": 1}),
    ],
)
def test_geojson_layouts(document: object, objects: dict[str, int]) -> None:
    survey = passed(json.dumps(document, indent=1), "geojson").survey
    assert (survey.objects, survey.coordinate_system) == (objects, "EPSG:25832")


def test_geojson_layers_in_different_systems() -> None:
    text = json.dumps({"a": collection(POINT), "b": collection(POINT, crs="EPSG:25833")})
    assert fault_codes(text, "geojson") == ["systems_mixed"]


def test_a_code_is_stored_without_unstorable_characters() -> None:
    text = geojson().replace('"KUM"', '"KUM\\u0000\\ud800"')
    assert passed(text, "geojson").shapes[1].code == "KUM"


@pytest.mark.slow
@pytest.mark.parametrize("format", GOOD)
def test_fifty_thousand_objects_are_all_checked_and_partly_mapped(format: str) -> None:
    text = WRITERS[format](
        [(f"KUM {'x' * 150}"[: 8 if format == "kof" else None], EAST, NORTH, 1.0)] * 50_000
    )
    report = passed(text, format)

    assert report.survey.objects == {"kum": 50_000, "ledning": 1}
    assert report.survey.map_is_partial
    assert sum(len(shape.at) for shape in report.shapes) == 5000
