"""Properties of the four survey parsers, on seeded generated input."""

from __future__ import annotations

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.documents.contract.surveys import SurveyReport
from services.documents.surveys.survey import read_survey, recognises
from tests.support.surveys import EAST, GOOD, NORTH, WRITERS
from tests.unit.documents.surveys.test_surveys import UTM_32, report

pytestmark = pytest.mark.slow

seeded = settings(derandomize=True, max_examples=150, database=None)
every_format = pytest.mark.parametrize("format", WRITERS)
KINDS = {"KUM": "kum", "KRN": "stoppekran", "Utløp": "utlop", "TRE": "annet"}
FRAGMENTS = [
    *(
        "\n",
        " ",
        "-",
        "!",
        '"',
        "0",
        "1e14",
        "nan",
        "9" * 40,
        "\0",
        "Ø",
        "[",
        "]",
        "{",
        "}",
        ":",
        ",",
    ),
    *(
        ".BUEP 2:",
        ".BUE",
        "..RADIUS 9",
        ".SIRKELP",
        ".FLATE 3:\n..REF :900",
        "..ENHET 1e14",
        "..NØD",
    ),
    *("\n 09 73\n", "\n 09 89\n", "\n 09 93\n", "\n 09 96\n", "\n/XYH 1\n", "\n[+Y_]\n", "null"),
]


def millimetres(around: float) -> st.SearchStrategy[float]:
    return st.integers(-50_000, 50_000).map(lambda each: round(around + each / 1000, 3))


def measured(codes: list[str]) -> st.SearchStrategy[tuple[str, float, float, float]]:
    return st.tuples(st.sampled_from(codes), millimetres(EAST), millimetres(NORTH), millimetres(60))


@every_format
@seeded
@given(
    single=st.lists(measured(list(KINDS)), max_size=8),
    joined=st.lists(measured(["VL"]), min_size=2, max_size=8),
    line_end=st.sampled_from(["\n", "\r\n", "\r"]),
    encoding=st.sampled_from(["utf-8", "utf-8-sig", "cp1252", "cp865"]),
)
def test_what_is_written_is_read_back(format, single, joined, line_end, encoding) -> None:
    content = WRITERS[format](single, joined).replace("\n", line_end).encode(encoding)

    shapes = report(content, format).shapes

    assert recognises(content, format)
    assert [(shape.kind, shape.at) for shape in shapes] == [
        ("ledning", [list(point[1:]) for point in joined]),
        *((KINDS[code], [position]) for code, *position in single),
    ]


@every_format
@seeded
@given(edits=st.lists(st.tuples(st.floats(0, 1), st.integers(0, 9), st.sampled_from(FRAGMENTS))))
def test_any_damage_gives_a_storable_report_on_lines_that_exist(format, edits) -> None:
    text = GOOD[format]
    for share, removed, fragment in edits:
        at = int(share * len(text))
        text = text[:at] + fragment + text[at + removed :]

    stored = json.dumps(read_survey(text.encode(), format, UTM_32), allow_nan=False)

    assert "\\u0000" not in stored
    faults = SurveyReport.model_validate_json(stored).survey.faults
    assert all(
        1 <= fault.line <= text.count("\n") + 1 for fault in faults if fault.line is not None
    )


@pytest.mark.parametrize("format", ["sosi", "gmi", "geojson"])
def test_no_truncated_file_passes(format: str) -> None:
    """KOF is left out: it has no end marker."""
    whole = GOOD[format].rstrip().encode()
    assert [end for end in range(len(whole)) if report(whole[:end], format).survey.ok] == []
