"""A pytest plugin that records per-test line coverage, and a reader for its data."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from coverage import Coverage, CoverageData

from tests.faults.kinds import PRODUCT, Fault

FOLDER = "REACH_FOLDER"
"""The environment variable that names the folder for coverage files, one per process."""
_MEASURING = pytest.StashKey[Coverage]()


def pytest_configure(config: pytest.Config) -> None:
    """Start recording coverage."""
    notes = Path(os.environ[FOLDER], "reach")
    measuring = Coverage(notes, data_suffix=True, source=PRODUCT, config_file=False)
    measuring.set_option("run:relative_files", value=True)
    measuring.set_option("run:disable_warnings", ["no-data-collected", "module-not-measured"])
    config.stash[_MEASURING] = measuring
    measuring.start()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    """Attribute coverage to the current test, ignoring its parameters."""
    item.config.stash[_MEASURING].switch_context(item.nodeid.partition("[")[0])
    return (yield)


def pytest_unconfigure(config: pytest.Config) -> None:
    """Stop recording and save the coverage data."""
    config.stash[_MEASURING].stop()
    config.stash[_MEASURING].save()


def find_tests(folder: Path, fault: Fault) -> list[str]:
    """Return the tests that cover the fault's lines, or its file for module-level code.

    The likeliest come first: tests named after the file, then those that cover most of it.
    """
    by_line: dict[int, set[str]] = {}
    for path in folder.iterdir():
        notes = CoverageData(path)
        notes.read()
        for line, tests in notes.contexts_by_lineno(fault.path).items():
            by_line.setdefault(line, set()).update(tests)
    found = {test for line in fault.lines for test in by_line.get(line, ())}
    if found and not fault.is_in_function:
        found = {test for tests in by_line.values() for test in tests}
    topic = Path(fault.path).stem

    def likelihood(test: str) -> tuple[bool, int, str]:
        return topic in test, sum(test in tests for tests in by_line.values()), test

    return sorted(found - {""}, key=likelihood, reverse=True)
