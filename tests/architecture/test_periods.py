"""The time periods that the manual states match the constants in the code."""

from __future__ import annotations

import re
from datetime import timedelta
from importlib import import_module
from pathlib import Path
from string import Formatter

import pytest
import yaml

from tests.architecture.checks.sources import ROOT

STATED = yaml.safe_load(Path(__file__).with_name("stated_periods.yaml").read_text("utf-8"))
NUMBERS = {
    "a": 1,
    "an": 1,
    "one": 1,
    "two": 2,
    "three": 3,
    "five": 5,
    "six": 6,
    "eight": 8,
    "ten": 10,
}
PERIOD = re.compile(
    rf"\b(\d+|{'|'.join(NUMBERS)}) (?:more |published )?(s|second|minute|hour|day|week|year)s?\b"
)


def is_true(words, constant):
    """Return whether the one period in `words` equals `module:NAME[key].attribute`."""
    module, name = constant.split(":")
    value, _ = Formatter().get_field(name, (), vars(import_module(module)))
    [(number, unit)] = PERIOD.findall(words.lower())
    count = NUMBERS.get(number) or int(number)
    if unit == "year":
        return 365 * count <= value.days <= 366 * count
    return value == timedelta(**{"seconds" if unit == "s" else f"{unit}s": count})


def test_the_table_of_lifetimes_matches_the_code():
    page = (ROOT / "docs/periods.md").read_text("utf-8")
    rows = re.findall(r"\| ([^|]+) \| `(\S+)` \|\n", page)
    assert len(rows) == page.count("` |\n"), "a row that is not understood"
    assert [row for row in rows if not is_true(*row)] == []


@pytest.mark.parametrize("page", STATED)
def test_a_period_in_running_text_matches_the_code(page):
    text = " ".join((ROOT / page).read_text("utf-8").split())
    assert [words for words in STATED[page] if words not in text] == []
    assert [row for row in STATED[page].items() if not is_true(*row)] == []
