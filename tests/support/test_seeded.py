"""Seeded test data is reproducible, unique, and has a safe shape."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from deploy.local.description import VARIABLE
from deploy.local.paths import ROOT
from services.chassis.norway.phone import parse_mobile
from tests.support import seeded

pytestmark = pytest.mark.slow

DRAW = "from tests.support import seeded; print(seeded.word(), seeded.identifier())"


def drawn_by(test: str, testbed: Path | None = None) -> str:
    """Return the first values that a new process draws in that test."""
    environment = {**os.environ, "PYTEST_CURRENT_TEST": test, VARIABLE: str(testbed or "")}
    return subprocess.check_output([sys.executable, "-c", DRAW], cwd=ROOT, env=environment).decode()


def test_a_test_draws_the_same_in_every_process_and_another_test_does_not() -> None:
    assert drawn_by("a.py::test_a (setup)") == drawn_by("a.py::test_a (call)")
    assert drawn_by("a.py::test_a (call)") != drawn_by("a.py::test_b (call)")


def test_a_second_run_against_one_system_draws_new_values(tmp_path: Path) -> None:
    test, testbed = "a.py::test_a (call)", tmp_path / "description.json"
    first, second = drawn_by(test, testbed), drawn_by(test, testbed)
    assert first == drawn_by(test)
    assert second != first


def test_a_script_draws_new_values_in_every_run() -> None:
    assert drawn_by("") != drawn_by("")


def test_identifiers_are_ordered_and_unique_across_threads() -> None:
    first, second = seeded.identifier(), seeded.identifier()
    assert first < second
    with ThreadPoolExecutor(8) as threads:
        made = set(threads.map(lambda _: seeded.identifier(), range(2000)))
    assert len(made) == 2000
    assert all(re.fullmatch("[0-9a-f]{32}", each) for each in made)


def test_words_hold_no_digits_and_mobiles_are_valid() -> None:
    for _ in range(500):
        assert re.fullmatch("[a-z]{6}", seeded.word(6))
        number = seeded.mobile()
        assert parse_mobile(number) == number
