"""Every malformed survey file gets a result within the inspection process's limits.

`inspect_isolated` raises on a timeout. `HOSTILE_SURVEYS` sets the count (by default each format is
corrupted twice in each way; `make proofs` uses 1,000) and `SEED` the random seed.
"""

from __future__ import annotations

import os
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from typing import BinaryIO, cast

import pytest

from services.chassis import clock
from services.documents.contract.surveys import MOST_SURVEY_BYTES, SurveyReport
from services.documents.inspection.isolation import inspect_isolated
from services.documents.inspection.subject import Rejected, Subject
from tests.support.hostile_surveys import HostileSurveys
from tests.support.surveys import EAST, MANHOLE, NORTH, WRITERS
from tests.unit.documents.isolated import end_servers

pytestmark = pytest.mark.slow

FILES = int(os.environ.get("HOSTILE_SURVEYS", "64"))
SEED = os.environ.get("SEED", "20261218")
EXPECTED = {
    "coordinate_system": 25832,
    "places": [[EAST, NORTH]],
    "metres": 100,
    "objects": ["kum"],
}
HALF_A_GIGABYTE = 500 * 1024 * 1024


@pytest.fixture(autouse=True)
def _servers() -> Iterator[None]:
    yield
    end_servers()


def read(format: str, file: BinaryIO, size: int) -> SurveyReport | None:
    """Inspect a survey in isolation. Raises Rejected, or InspectionFailed without a reply."""
    return inspect_isolated(Subject(file, format, size, None, size, "", EXPECTED))


@pytest.mark.timeout(120 + FILES * 3)
def test_every_hostile_survey_gets_a_clear_answer(capsys: pytest.CaptureFixture[str]) -> None:
    hostile, answers, longest = HostileSurveys(SEED), Counter[str](), 0.0
    for _ in range(FILES):
        format, content = hostile.next()
        began = clock.monotonic()
        with tempfile.TemporaryFile() as file:
            file.write(content)
            file.flush()
            try:
                report = read(format, cast(BinaryIO, file), len(content))
            except Rejected as no:
                answers[no.reason] += 1
            else:
                assert report is not None
                answers.update({fault.code for fault in report.survey.faults} or {"ok"})
        longest = max(longest, clock.monotonic() - began)
    with capsys.disabled():
        sys.stdout.write(
            f"\nmeasured: {FILES} hostile surveys of seed {SEED}, the longest took "
            f"{longest:.2f} s; {dict(answers.most_common())}\n"
        )

    assert answers["not_read"] == 0, "a reader broke"
    assert {"cut_off", "bad_number", "long_line"} <= answers.keys()


@pytest.mark.parametrize("format", WRITERS)
def test_half_a_gigabyte_is_reported_as_too_large(format: str) -> None:
    with tempfile.TemporaryFile() as file:
        file.write(WRITERS[format]([MANHOLE] * 5000).encode())
        file.truncate(HALF_A_GIGABYTE)
        report = read(format, cast(BinaryIO, file), HALF_A_GIGABYTE)

    assert report is not None
    assert [fault.code for fault in report.survey.faults] == ["too_large"]
    assert HALF_A_GIGABYTE > MOST_SURVEY_BYTES
