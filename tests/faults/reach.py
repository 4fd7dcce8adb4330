"""Branch coverage per test: a pytest plugin that records it, and readers of its data.

`make coverage` runs this module, which records the unit and storage tests and prints a report.
"""

from __future__ import annotations

import ast
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from coverage import Coverage, CoverageData

from deploy.local.output import echo
from deploy.local.paths import ROOT
from tests.faults.kinds import PRODUCT, Fault
from tests.support.runs import results_folder

FOLDER = "REACH_FOLDER"
"""The environment variable that names the folder for coverage files, one per process."""
STATIC_CHECKS = {
    "timedelta": "tests/architecture/test_periods.py",
    "with_for_update": "tests/architecture/test_locks.py",
}
"""Tests that read code without running it, so that coverage does not find them."""
_MEASURING = pytest.StashKey[Coverage]()


def pytest_configure(config: pytest.Config) -> None:
    """Start recording coverage."""
    notes = Path(os.environ[FOLDER], "reach")
    measuring = Coverage(notes, data_suffix=True, branch=True, source=PRODUCT, config_file=False)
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


def record(folder: Path) -> None:
    """Record the coverage of the unit and storage tests. Raises if one of them fails."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    pytest_command = [sys.executable, "-m", "pytest", "-q", "-p", "tests.faults.reach"]
    tests = ["-n", "logical", "--dist=loadfile", "-m", "not proof", "tests/storage", "tests/unit"]
    environment = {**os.environ, FOLDER: str(folder)}
    subprocess.run([*pytest_command, *tests], cwd=ROOT, env=environment, check=True)


def report(folder: Path) -> None:
    """Print the share of lines and branches covered, and list the missed ones in a file."""
    combined = Coverage(None, config_file=False)
    combined.set_option("run:relative_files", value=True)
    combined.combine([str(path) for path in folder.iterdir()], keep=True)
    file = folder.with_name("coverage.json")
    combined.json_report(outfile=str(file), omit=["*/migrations/*"])
    totals = json.loads(file.read_text())["totals"]
    for kind, count in (("lines", "num_statements"), ("branches", "num_branches")):
        echo(f"{totals[f'covered_{kind}'] / totals[count]:.1%} of {totals[count]} {kind}")
    echo(f"Missed lines and branches by file: {file}")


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

    static = [test for word, test in STATIC_CHECKS.items() if word in ast.unparse(fault.node)]
    return static + sorted(found - {""}, key=likelihood, reverse=True)


if __name__ == "__main__":
    record(results_folder() / "reach")
    report(results_folder() / "reach")
