"""The time periods in docs/periods.md match the constants in the code."""

from __future__ import annotations

import re
from datetime import timedelta
from pkgutil import resolve_name

from tests.architecture.checks.sources import ROOT

ROW = re.compile(r"\| (\d+) (minute|hour|day)s? \| `([\w.:]+)` \|")


def test_documented_periods_match_the_code() -> None:
    page = (ROOT / "docs/periods.md").read_text("utf-8")
    fields = {
        name: timedelta(**{f"{unit}s": int(count)}) for count, unit, name in ROW.findall(page)
    }
    assert len(fields) == page.count("` |\n"), "a row that is not understood"
    assert {name: resolve_name(name) for name in fields} == fields
