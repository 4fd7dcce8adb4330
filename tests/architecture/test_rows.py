"""The documentation names tests that exist, and every proof and benchmark."""

from __future__ import annotations

import re

from tests.architecture import rows
from tests.architecture.checks.sources import ROOT
from tests.architecture.verdict import none_of
from tests.bench.__main__ import NAMES
from tests.proofs.ledger import PROOFS


def test_every_feature_names_a_test_that_exists() -> None:
    page = rows.PAGE.read_text("utf-8")
    assert rows.features(page)
    none_of(rows.problems(page))


def test_a_missing_test_is_found() -> None:
    page = (
        "| Feature | What it does | Test |\n|---|---|---|\n"
        "| Kept | Works. | `architecture/test_rows.py` |\n"
        "| Moved | Works. | `unit/test_gone.py` |\n"
        "| Untested | Works. | |\n"
    )
    assert [line.partition(":")[0] for line in rows.problems(page)] == ["Moved", "Untested"]


def names_on(page: str) -> set[str]:
    """Return the names in a page's first table column or after `BENCH=`."""
    text = (ROOT / "docs" / page).read_text("utf-8")
    return set(re.findall(r"(?:^\| `|`BENCH=)([a-z-]+)", text, re.MULTILINE))


def test_the_reliability_page_lists_every_proof() -> None:
    assert names_on("reliability.md") == {proof.name for proof in PROOFS}


def test_the_performance_page_lists_every_benchmark() -> None:
    assert names_on("performance.md") == set(NAMES)
