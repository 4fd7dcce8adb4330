"""A survey is compared with its permit, and nothing passes that could not be compared."""

from __future__ import annotations

import json
from math import sin
from pathlib import Path
from typing import Any

import pytest

from services.chassis.messages.as_built import Permit
from services.documents.contract.as_built import ComparisonFinding, SurveyComparison
from services.documents.surveys.compare_places import farthest
from services.documents.surveys.comparison import compare
from services.documents.surveys.features import feature_of, position_in
from services.documents.surveys.pipes import dimension_of, material_of, service_of
from services.documents.surveys.placed import place
from tests.support.as_built import CORNERS, WATER, moved, permit, survey
from tests.support.surveys import EAST, NORTH, WRITERS, geojson, sosi

SEWER = {"service": "foul", "dimension": 110, "material": "pvc"}
ALL_MATCH = dict.fromkeys(("dimension", "material", "route", "connection"), "match")


def compared(
    *files: bytes, format: str = "sosi", against: Permit | None = None
) -> SurveyComparison:
    surveys = {f"file-{n}": place(content, format, 25832) for n, content in enumerate(files)}
    return SurveyComparison(**compare((against or permit()).model_dump(), surveys))


def outcomes(comparison: SurveyComparison) -> dict[str, str]:
    return {each.aspect: each.outcome for each in comparison.aspects}


def findings(comparison: SurveyComparison, aspect: str) -> list[ComparisonFinding]:
    return next(each.findings for each in comparison.aspects if each.aspect == aspect)


def pipe(code: str) -> bytes:
    return geojson([], [(code, east, north, 10.0) for east, north in CORNERS]).encode()


@pytest.mark.parametrize("format", WRITERS)
def test_a_correct_survey_is_not_flagged(format: str) -> None:
    comparison = compared(survey(format, displaced=1.5), format=format)
    assert (comparison.outcome, outcomes(comparison)) == ("match", ALL_MATCH)


@pytest.mark.parametrize("format", WRITERS)
def test_a_wrong_dimension_and_a_displaced_connection_are_both_flagged(format: str) -> None:
    comparison = compared(survey(format, dimension="40", displaced=6), format=format)
    assert comparison.outcome == "difference"
    assert outcomes(comparison) == ALL_MATCH | {
        "dimension": "difference",
        "connection": "difference",
    }
    (size,), (connection,) = findings(comparison, "dimension"), findings(comparison, "connection")
    assert (size.service, size.permitted, size.surveyed) == ("water", [32], [40])
    assert (connection.distance_m, connection.tolerance_m) == (6.0, 2.0)


@pytest.mark.parametrize(
    ("system", "tolerance"), [(25833, 2), (5105, 2), (4326, 2), (3857, 2), (27391, 5), (23032, 9)]
)
def test_other_coordinate_systems_are_compared_in_metres(system: int, tolerance: int) -> None:
    def written(displaced: float) -> bytes:
        at = moved(CORNERS[-1][0] + displaced, CORNERS[-1][1], system)
        line = [("VL 32 PE", *moved(*corner, system), 10.0) for corner in CORNERS]
        return geojson([("ANB", *at, 9.0)], line, system=f"EPSG:{system}").encode()

    assert outcomes(compared(written(0), format="geojson")) == ALL_MATCH
    (found,) = findings(compared(written(20), format="geojson"), "connection")
    assert (found.outcome, found.tolerance_m) == ("difference", tolerance)
    assert found.distance_m == pytest.approx(20, abs=tolerance - 1.9)


@pytest.mark.parametrize(
    "written", ["32", "Ø32", "ø 32 mm", "32mm", "DN32", "32x3,0", "32.0", 32.0, "0,032", "PE100 32"]
)
def test_spellings_of_a_dimension(written: Any) -> None:
    assert dimension_of("VL", {"Dimensjon": written}).value == 32


@pytest.mark.parametrize(
    ("written", "material"),
    [
        *((each, "pe") for each in ("PE", "PE100", "PE 100", "pe100-rc", "PEH", "Polyetylen")),
        *(("PVC-U", "pvc"), ("SJK", "ductile_iron"), ("Kobber", "copper"), ("PE-X", "pex")),
    ],
)
def test_spellings_of_a_material(written: str, material: str) -> None:
    assert material_of("VL", {"MATERIALE": written}).value == material


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        ("SP 160PE", ("foul", 160, "pe")),
        ("VL PE 100 SDR11 Ø63", ("water", 63, "pe")),
        ("VL PE100", ("water", None, "pe")),
        ("VL12", ("water", None, None)),
        ("Overvannsledning 200 betong", ("storm", 200, "concrete")),
        ("AvløpFelles", ("combined", None, None)),
        ("Ledning", (None, None, None)),
    ],
)
def test_values_in_an_object_code(code: str, expected: tuple[Any, ...]) -> None:
    assert (service_of(code), dimension_of(code, {}).value, material_of(code, {}).value) == expected


@pytest.mark.parametrize(
    ("name", "outcome", "surveyed"),
    [
        ("inner-32-outer-40", "difference", [40]),
        ("inner-26-outer-32", "match", [32]),
        ("with-duct", "match", [32]),
    ],
)
def test_a_pipe_registers_outer_diameter_is_compared_and_a_duct_is_not(name, outcome, surveyed):
    sample = Path(__file__).parents[3] / "support" / "samples" / f"survey-{name}.sos"
    comparison = compared(sample.read_bytes())

    assert [(x.outcome, x.surveyed) for x in findings(comparison, "dimension")] == [
        (outcome, surveyed)
    ]
    assert outcomes(comparison)["material"] == "match"


def test_an_inner_diameter_is_not_taken_for_the_outer() -> None:
    assert (
        dimension_of("VL", {"Dimensjon": "32", "InnvendigUtvendig": "ID"}).gap == "inner_diameter"
    )
    assert dimension_of("VL", {"Dimensjon": '1 1/4"'}).gap == "not_recognised"


@pytest.mark.parametrize(
    ("content", "against", "aspect", "reason"),
    [
        (survey(dimension=""), permit(), "dimension", "not_stated"),
        (survey(material="Ukjent"), permit(), "material", "not_recognised"),
        (survey(), permit(pipes=[WATER | {"material": "other"}]), "material", "not_in_permit"),
        (survey(), permit(pipes=[]), "dimension", "not_in_permit"),
        (survey(), permit(pipes=[WATER, SEWER]), "dimension", "not_surveyed"),
        (survey(), permit(route=[]), "route", "not_in_permit"),
        (survey(), permit(route=[]), "connection", "not_in_permit"),
        (survey(), permit(revised={"route": "VA-2026-000002"}), "route", "revised"),
        (sosi().encode(), permit(), "connection", "not_surveyed"),
        (sosi(joined=[]).encode(), permit(), "route", "not_surveyed"),
        (sosi(system="99").encode(), permit(), "route", "no_survey"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_what_cannot_be_compared_has_a_reason(
    content: bytes, against: Permit, aspect: str, reason: str
) -> None:
    comparison = compared(content, against=against)
    assert outcomes(comparison)[aspect] == "not_comparable"
    assert findings(comparison, aspect)[-1].reason == reason


def test_a_file_that_is_cut_off_is_never_a_match() -> None:
    comparison = compared(survey().replace(b".SLUTT", b""))
    assert (comparison.outcome, comparison.files[0].problem) == ("not_comparable", "partly_read")


def test_each_service_is_compared_with_its_own_rows() -> None:
    def result(*codes: str) -> list[tuple[Any, ...]]:
        both = permit(pipes=[WATER, SEWER])
        found = findings(compared(*map(pipe, codes), format="geojson", against=both), "dimension")
        return [(each.service, each.outcome, each.reason) for each in found]

    assert result("VL 32", "SP 110", "DR 160") == [
        ("water", "match", None),
        ("foul", "match", None),
    ]
    assert result("VL 110", "SP 32") == [
        ("water", "difference", None),
        ("foul", "difference", None),
    ]
    assert result("VL 32", "SP 110", "OV 160")[-1] == ("storm", "difference", "not_permitted")
    assert result("Ledning 32") == [(None, "not_comparable", "service_unknown")]


def test_the_short_form_gives_only_the_largest_dimension() -> None:
    short = permit(pipes=[WATER | {"dimension": 110}, SEWER], largest_only=True)
    for sewer, expected in (
        ("SP 110", "match"),
        ("SP 160", "difference"),
        ("SP", "not_comparable"),
    ):
        comparison = compared(pipe("VL 32"), pipe(sewer), format="geojson", against=short)
        assert outcomes(comparison)["dimension"] == expected


def test_a_wrong_material_is_flagged() -> None:
    (found,) = findings(compared(survey(material="Kobber")), "material")
    assert (found.outcome, found.permitted, found.surveyed) == ("difference", ["pe"], ["copper"])


def test_a_short_cut_between_the_right_ends_is_off_the_route() -> None:
    (found,) = findings(compared(survey(corners=[CORNERS[0], CORNERS[2]])), "route")
    assert (found.outcome, found.reason) == ("difference", "off_route")
    assert found.distance_m == pytest.approx(5.45, abs=0.15)


def test_a_pipe_along_half_the_route_is_flagged() -> None:
    (found,) = findings(compared(survey(corners=CORNERS[:2])), "route")
    assert (found.outcome, found.reason, found.distance_m) == (
        "difference",
        "route_not_covered",
        12,
    )


def test_only_a_main_may_have_connections_along_its_length() -> None:
    files = survey(), sosi([("ANB", *CORNERS[1], 9.0)], []).encode()
    assert outcomes(compared(*files))["connection"] == "difference"
    assert outcomes(compared(*files, against=permit(is_main=True)))["connection"] == "match"


def test_a_manhole_at_the_other_end_does_not_hide_a_displaced_connection() -> None:
    files = survey(displaced=6), sosi([("KUM", *CORNERS[0], 9.0)], []).encode()
    assert outcomes(compared(*files, against=permit(is_main=True)))["connection"] == "difference"


def test_the_largest_distance_between_long_lines() -> None:
    straight = [complex(x, 0) for x in range(0, 2001, 10)]
    winding = [complex(x, 7 if x == 1234 else sin(x)) for x in range(2001)]
    distance, path = farthest([straight[:2], winding], [straight])
    assert (round(distance, 3), path) == (7, 1)


@pytest.mark.parametrize("format", WRITERS)
def test_features_have_degrees_heights_and_the_height_datum(format: str) -> None:
    placed = place(survey(format), format, 25832)
    (line,) = [feature_of(each, placed, {}) for each in placed.objects if each.kind == "ledning"]
    assert line["geometry"]["coordinates"][0] == pytest.approx(moved(EAST, NORTH), abs=1e-8)
    expected: dict[str, Any] = {
        "source_crs": "EPSG:25832",
        "height_datum": "NN2000",
        "heights": [10.0] * 3,
    }
    expected |= {"service": "water", "dimension_mm": 32, "material": "pe"}
    assert expected.items() <= line["properties"].items()


def test_every_attribute_is_exported_as_valid_json() -> None:
    odd = '"Tema": "KUM", "År": 2026, "x": NaN, "Merknad": "\\ud800<b>", "lokk": {"d": [650]}'
    placed = place(geojson(joined=[]).replace('"Tema": "KUM"', odd).encode(), "geojson", 25832)
    properties = feature_of(placed.objects[0], placed, {})["properties"]
    written = json.dumps(properties, allow_nan=False, ensure_ascii=False).encode().decode()
    assert written.endswith(
        '"attr_År": 2026, "attr_x": null, "attr_Merknad": "?<b>", "attr_lokk": {"d": [650]}}'
    )
    repeated = sosi(joined=[]).replace("..OBJTYPE KUM", "..OBJTYPE KUM ..BILDE a ..BILDE b")
    (manhole,) = place(repeated.encode(), "sosi", 25832).objects
    assert manhole.attributes == {"OBJTYPE": "KUM", "BILDE": ["a", "b"]}


@pytest.mark.parametrize(
    ("written", "size"), [("9", None), ("10", 10), ("4000", 4000), ("4001", None)]
)
def test_an_implausible_dimension_is_not_read(written: str, size: int | None) -> None:
    assert dimension_of("VL", {"Dimensjon": written}).value == size


def test_a_pipe_measured_at_one_point_has_no_route() -> None:
    comparison = compared(geojson([("VL", EAST, NORTH, 1.0)], []).encode(), format="geojson")
    assert outcomes(comparison)["route"] == "not_comparable"


def test_a_file_with_an_object_outside_norway_is_partly_read() -> None:
    content = geojson([("KUM", EAST, 5_000_000.0, 1.0)]).encode()
    assert place(content, "geojson", 25832).problem == "partly_read"


@pytest.mark.parametrize(("aspect", "metres"), [("connection", 2), ("route", 3)])
def test_a_distance_equal_to_the_tolerance_is_a_match(aspect: str, metres: int) -> None:
    for distance, expected in ((metres, "match"), (metres + 0.1, "difference")):
        shifted = survey(corners=[(east + distance, north) for east, north in CORNERS])
        assert outcomes(compared(shifted))[aspect] == expected


def test_a_photos_position_is_given_in_the_packages_system() -> None:
    assert position_in(25832, *moved(EAST, NORTH)) == pytest.approx([EAST, NORTH], abs=0.01)
    assert position_in(4326, 5.3, 60.4) == [5.3, 60.4]
