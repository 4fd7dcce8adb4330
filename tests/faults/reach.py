"""Which tests run which lines: a pytest plugin that notes it, and the reader of its notes."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from coverage import Coverage, CoverageData

from tests.faults.kinds import PRODUCT, Fault

FOLDER = "REACH_FOLDER"
"""Names the folder for the notes, a file for each process."""
_MEASURING = pytest.StashKey[Coverage]()


def pytest_configure(config: pytest.Config) -> None:
    """Begin to take notes."""
    notes = Path(os.environ[FOLDER], "reach")
    measuring = Coverage(notes, data_suffix=True, source=PRODUCT, config_file=False)
    measuring.set_option("run:relative_files", value=True)
    measuring.set_option("run:disable_warnings", ["no-data-collected", "module-not-measured"])
    config.stash[_MEASURING] = measuring
    measuring.start()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    """What runs now is this test's, whatever its parameters are."""
    item.config.stash[_MEASURING].switch_context(item.nodeid.partition("[")[0])
    return (yield)


def pytest_unconfigure(config: pytest.Config) -> None:
    """Write the notes down."""
    config.stash[_MEASURING].stop()
    config.stash[_MEASURING].save()


def find_tests(folder: Path, fault: Fault) -> list[str]:
    """Those that run its lines; for a line that only an import runs, those that run its file.

    The likeliest come first: tests named as the file is, then those that run most of it.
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
