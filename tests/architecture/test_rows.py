"""The documentation names tests that exist, and every proof and benchmark."""

from __future__ import annotations

import re

from tests.architecture import rows
from tests.architecture.checks.sources import ROOT, python
from tests.architecture.verdict import none_of
from tests.bench.__main__ import NAMES
from tests.proofs.ledger import PROOFS


def test_every_feature_names_a_test_that_ci_runs() -> None:
    page = rows.PAGE.read_text("utf-8")
    assert rows.features(page)
    none_of(rows.problems(page))


def test_a_test_that_is_missing_or_outside_ci_is_found() -> None:
    page = (
        "| Feature | What it does | Test |\n|---|---|---|\n"
        "| Kept | Works. | `architecture/test_rows.py` |\n"
        "| Moved | Works. | `unit/test_gone.py` |\n"
        "| Untested | Works. | |\n"
        "| Outside | Works. | `proofs/test_floods.py` |\n"
    )
    found = [line.partition(":")[0] for line in rows.problems(page)]
    assert found == ["Moved", "Untested", "Outside"]


def test_the_testing_page_names_each_file_that_only_slow_tests_runs() -> None:
    page = (ROOT / "docs/testing.md").read_text("utf-8")
    named = ["tests/conftest.py", *(test for proof in PROOFS[:-1] for test in proof.tests)]
    none_of(
        f"docs/testing.md does not say why CI leaves out {source.path}"
        for source in python("tests")
        if rows.PROOF.search(source.text) and not source.under(*named)
        if f"`{source.path.removeprefix('tests/')}`" not in page
    )


def names_on(page: str) -> set[str]:
    """Return the names in a page's first table column or after `BENCH=`."""
    text = (ROOT / "docs" / page).read_text("utf-8")
    return set(re.findall(r"(?:^\| `|`BENCH=)([a-z-]+)", text, re.MULTILINE))


def test_the_reliability_page_lists_every_proof() -> None:
    assert names_on("reliability.md") == {proof.name for proof in PROOFS}


def test_the_performance_page_lists_every_benchmark() -> None:
    assert names_on("performance.md") == set(NAMES)
