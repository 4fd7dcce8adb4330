"""Parsing and validation of survey files, with faults reported by line."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, get_args

import pytest

from services.documents.catalogue import kinds, survey_rules
from services.documents.contract.surveys import (
    MOST_SURVEY_BYTES,
    SURVEY_ENDINGS,
    SurveyFaultCode,
    SurveyObject,
    SurveyReport,
    SurveyShape,
)
from services.documents.previews.rules import survey_map
from services.documents.surveys import objects
from services.documents.surveys.checks import Expected
from services.documents.surveys.reading import MAX_FAULTS_PER_CODE
from services.documents.surveys.survey import MAX_BYTES, READERS, read_survey
from tests.architecture.test_hygiene import codes
from tests.support.surveys import EAST, GOOD, NORTH, PIPE, PLACE, WRITERS, geojson, gmi, kof, sosi

UTM_32 = Expected(25832, [[EAST, NORTH]], metres=100, objects=["kum", "ledning"])
MANHOLE_STANDS_ON = {"sosi": 12, "kof": 3, "gmi": 19, "geojson": 4}
"""The line number of the manhole's coordinates in each format."""
every_format = pytest.mark.parametrize("format", WRITERS)


def report(text: str | bytes, format: str, expected: Expected = UTM_32) -> SurveyReport:
    """Parse the file and return its report."""
    content = text if isinstance(text, bytes) else text.encode()
    return SurveyReport.model_validate(read_survey(content, format, expected))


def faults(text: str | bytes, format: str, expected: Expected = UTM_32) -> list[tuple[Any, str]]:
    """Return the line and code of each fault."""
    return [(fault.line, fault.code) for fault in report(text, format, expected).survey.faults]


@every_format
def test_same_survey_gives_the_same_report_in_every_format(format: str) -> None:
    reported = report(GOOD[format], format)

    assert reported.survey.ok, reported.survey.faults
    assert reported.survey.coordinate_system == "EPSG:25832"
    assert (reported.survey.points, reported.survey.lines) == (4, 1)
    assert reported.survey.objects == {"kum": 1, "ledning": 1}
    assert [(shape.code, shape.at) for shape in reported.shapes] == [
        ("VL", [list(point[1:]) for point in PIPE]),
        ("KUM", [[EAST, NORTH, 12.345]]),
    ]


@every_format
def test_crlf_gives_the_same_line_numbers(format: str) -> None:
    broken = WRITERS[format]([("KUM", 1.0, 1.0, 5.0)])
    assert faults(broken.replace("\n", "\r\n"), format) == faults(broken, format) != []


@pytest.mark.parametrize(
    ("charset", "encoding"),
    [
        ("UTF-8", "utf-8"),
        ("UTF-8", "utf-8-sig"),
        ("ISO8859-1", "iso8859-1"),
        ("ISO8859-10", "iso8859-10"),
        ("ANSI", "cp1252"),
        ("DOSN8", "cp865"),
        ("DOSN8", "cp850"),
    ],
)
def test_sosi_is_read_in_the_character_set_it_names(charset: str, encoding: str) -> None:
    reported = report(
        sosi([("Påkobling", EAST, NORTH, 1.0)], charset=charset).encode(encoding), "sosi"
    )
    assert reported.survey.objects == {"pakobling": 1, "ledning": 1}
    assert [fault.code for fault in reported.survey.faults] == ["object_missing"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "cp865", "cp850"])
def test_encoding_is_detected_in_formats_that_declare_none(encoding: str) -> None:
    reported = report(kof([("utløp", EAST, NORTH, 1.0)]).encode(encoding), "kof")
    assert reported.survey.objects == {"utlop": 1, "ledning": 1}


@pytest.mark.parametrize(
    ("declared", "encoding"), [("ISO8859-1", "utf-8"), ("UTF-8", "iso8859-1"), ("ANSI", "cp865")]
)
def test_wrong_declared_character_set_is_reported(declared: str, encoding: str) -> None:
    """Downstream software would not find `..NØ` in such a file."""
    assert faults(sosi(charset=declared).encode(encoding), "sosi") == [(2, "wrong_charset")]


@pytest.mark.parametrize("unit", ["1", "0.01", "0.001", "0.0001"])
def test_coordinates_are_counted_in_the_unit_of_the_file(unit: str) -> None:
    (_, manhole) = report(sosi([("Kum", EAST, NORTH, 7.0)], unit=unit), "sosi").shapes
    assert manhole.at == [[EAST, NORTH, 7.0]]


def test_missing_unit_is_reported() -> None:
    assert (None, "no_unit") in faults(sosi(unit=""), "sosi")


def test_height_may_be_a_separate_element() -> None:
    text = sosi([("Kum", EAST, NORTH, None)], []).replace("..NØ\n", "..HØYDE 3.5\n..NØ\n")
    assert [shape.at for shape in report(text, "sosi").shapes] == [[[EAST, NORTH, 3.5]]]


def test_kof_with_easting_first_gives_the_same_position() -> None:
    assert report(kof(units="$21100000000"), "kof") == report(kof(), "kof")


@pytest.mark.parametrize(
    "row",
    [
        "05 7 KUM 6700950.000 297750.000 12.5",
        " 05 7\tKUM\t6700950.000\t297750.000\t12.5",
        " 05 7 2000 6700950 297750 12.5",
    ],
)
def test_free_format_kof_is_split_on_whitespace(row: str) -> None:
    reported = report(f" 00 Projeksjon: NORWAY-EUREF89 UTM 32\n{row}\n", "kof")
    assert [shape.at for shape in reported.shapes] == [[[EAST, NORTH, 12.5]]]


def test_disabled_kof_lines_are_ignored() -> None:
    unused = "-05 P1         KUM        6700950.000  297750.000   12.500\n"
    assert report(unused + kof(), "kof").survey.points == 4


@pytest.mark.parametrize(
    ("format", "text", "named"),
    [
        ("sosi", sosi(system="99"), "99"),
        ("kof", kof(system="99"), "99"),
        ("gmi", gmi(system="99999"), "99999"),
        ("geojson", geojson(system="EPSG:27700"), "EPSG:27700"),
        ("gmi", gmi(system="9" * 5000), "9" * 40),
    ],
)
def test_unknown_coordinate_system_is_reported(format: str, text: str, named: str) -> None:
    (fault,) = report(text, format).survey.faults
    assert (fault.code, fault.facts["named"]) == ("system_unknown", named)


@every_format
def test_missing_heights_are_reported(format: str) -> None:
    write = WRITERS[format]
    none = write([("KUM", EAST, NORTH, None)], [("VL", EAST, NORTH, None)] * 2)
    one = write([("KUM", EAST, NORTH, None)])
    assert faults(none, format) == [(None, "no_heights")]
    assert [code for _, code in faults(one, format)] == ["height_missing"]


@every_format
def test_impossible_height_is_reported(format: str) -> None:
    assert [c for _, c in faults(WRITERS[format]([("KUM", EAST, NORTH, 9999.0)]), format)] == [
        "height_absurd"
    ]


@every_format
@pytest.mark.parametrize(
    ("east", "north", "code"),
    [(NORTH, EAST, "swapped"), (5.0, 5.0, "outside"), (EAST + 110, NORTH, "far_away")],
)
def test_points_in_the_wrong_place(format: str, east: float, north: float, code: str) -> None:
    text = WRITERS[format]([("KUM", east, north, 1.0)])
    assert faults(text, format) == [(MANHOLE_STANDS_ON[format], code)]


def test_distance_is_not_checked_without_a_known_property() -> None:
    away = kof([("KUM", EAST + 90_000, NORTH, 1.0)])
    assert faults(away, "kof", replace(UTM_32, places=[])) == []
    assert faults(kof([("KUM", EAST + 90, NORTH, 1.0)]), "kof") == [], "within a hundred metres"


def test_missing_required_object_is_reported() -> None:
    (fault,) = report(kof([]), "kof").survey.faults
    assert (fault.code, fault.facts) == ("object_missing", {"kind": "kum"})


@every_format
def test_a_file_without_points(format: str) -> None:
    assert faults(WRITERS[format]([], []), format) == [(None, "empty")]


@pytest.mark.parametrize(
    ("format", "cut"),
    [
        ("sosi", sosi(end="")),
        ("kof", kof(end="")),
        ("gmi", gmi(end="")),
        ("geojson", geojson()[:-20]),
    ],
)
def test_truncated_file_is_reported(format: str, cut: str) -> None:
    assert "cut_off" in [code for _, code in faults(cut, format)]


@pytest.mark.parametrize(
    ("format", "text", "line"),
    [
        ("sosi", sosi().replace("950000 750000 12345", "950,5 750000 12345"), 12),
        ("kof", kof().replace("6700950.000  297750.000   12.345", "nord øst"), 3),
        ("gmi", gmi().replace("297750.0 6700950.0 12.345", "297750,0 6700950,0 12,3"), 19),
        ("geojson", geojson().replace("[297750.0, 6700950.0, 12.345]", '["x", "y"]'), 4),
    ],
)
def test_non_numeric_coordinates_are_reported(format: str, text: str, line: int) -> None:
    assert (line, "bad_number") in faults(text, format)


def test_very_long_number_is_reported_as_bad() -> None:
    """Python refuses to read a whole number of more than 4,300 digits."""
    endless = geojson().replace("[297750.0, 6700950.0, 12.345]", f"[{'9' * 5000}, 1, 1]")
    assert (4, "bad_number") in faults(endless, "geojson")


def test_invalid_json_is_reported_with_its_line() -> None:
    assert faults(geojson().replace('"Point"', "Point"), "geojson") == [(4, "not_json")]
    assert faults(geojson().replace("]}},\n", "]}}\n"), "geojson") == [(5, "not_json")]


def test_repeated_faults_are_capped_and_the_rest_counted() -> None:
    many = kof([("KUM", EAST, NORTH, None)] * 25)
    reported = report(many, "kof").survey.faults
    assert [fault.code for fault in reported] == ["height_missing"] * MAX_FAULTS_PER_CODE
    assert [fault.more for fault in reported] == [0] * (MAX_FAULTS_PER_CODE - 1) + [
        25 - MAX_FAULTS_PER_CODE
    ]


def test_oversized_file_is_not_parsed() -> None:
    assert faults(b" " * (MAX_BYTES + 1), "kof") == [(None, "too_large")]


@pytest.mark.parametrize(
    ("code", "kind"),
    [
        ("KUM 1200", "kum"),
        ("Sandfangskum", "kum"),
        ("VL_Kum", "kum"),
        ("SLS", "sluk"),
        ("SP 160PE", "ledning"),
        ("vann 63(2)", "ledning"),
        ("el muffe 110 vann", "overgang"),
        ("Påkoplingspunkt", "pakobling"),
        ("SVA", "stoppekran"),
        ("KRN", "stoppekran"),
        ("sp", "ledning"),
        ("KUMi", "kum"),
        ("I2K 1000", "kum"),
        ("TØKSTVL", "stasjon"),
        ("Trekkerør", "foringsvei"),
        ("San Marino", "annet"),
        ("TRE", "annet"),
        ("", "annet"),
    ],
)
def test_object_codes_map_to_kinds(code: str, kind: str) -> None:
    assert objects.kind_of(code) == kind


def test_a_code_in_both_lists_is_classified_by_its_geometry() -> None:
    assert (objects.kind_of("I2P"), objects.kind_of("I2P", is_line=True)) == ("stasjon", "ledning")


def test_map_shows_the_survey_at_its_measured_position() -> None:
    reported = report(sosi(), "sosi")
    (pipe, manhole) = survey_map("EPSG:25832", reported.shapes).features
    assert (pipe.geometry.type, len(pipe.geometry.coordinates)) == ("LineString", 3)
    assert manhole.properties == {"kind": "kum", "code": "KUM", "line": 12}
    lon, lat, height = manhole.geometry.coordinates
    assert (lat, lon) == pytest.approx(PLACE, abs=2e-4)
    assert height == 12.345


def test_degrees_stay_degrees_on_the_map() -> None:
    shape = SurveyShape(line=1, code="", kind="annet", at=[[5.3, 60.4]])
    (feature,) = survey_map("EPSG:4326", [shape]).features
    assert feature.geometry.coordinates == [5.3, 60.4]


def test_contract_and_parser_use_the_same_codes() -> None:
    assert {*objects.table(), objects.OTHER} == {*get_args(SurveyObject)}
    assert {ending[1:] for ending in SURVEY_ENDINGS} == {
        ending for format in READERS for ending in kinds.table().formats[format].extensions
    }
    assert MAX_BYTES >= MOST_SURVEY_BYTES
    assert len(get_args(SurveyFaultCode)) == len({*get_args(SurveyFaultCode)})


def test_rules_refer_to_existing_case_types() -> None:
    assert {*survey_rules.table()} - {survey_rules.ANY_TYPE} <= {*codes()}
    assert survey_rules.rule_for("unknown") == survey_rules.table()[survey_rules.ANY_TYPE]
