"""Branch coverage per test: a pytest plugin that records it, and readers of its data.

`make coverage` runs this module, which records the unit and storage tests and prints a report.
"""

from __future__ import annotations

import ast
import json
import os
import re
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


def find_tests(folder: Path, fault: Fault, root: Path = ROOT) -> list[str]:
    """Return the tests that may notice the fault, the likeliest first.

    A constant or a cached query is evaluated once in each process. The few tests that cover such
    lines are followed by those that use the definition, and by those that cover the file.
    """
    by_line = _tests_by_line(folder, fault.path)
    covering = {test for line in fault.lines for test in by_line.get(line, ())}
    may_run_once = "" in covering or 0 < len(covering) <= len(list(folder.iterdir()))
    using = set(_tests_using(folder, fault, root)) if may_run_once else set()
    in_file = set().union(*by_line.values()) if may_run_once else covering
    topics = Path(fault.path).with_suffix("").parts

    def likelihood(test: str) -> tuple[bool, bool, int, int, str]:
        lines = sum(test in tests for tests in by_line.values())
        return test in covering, test in using, sum(each in test for each in topics), lines, test

    static = [test for word, test in STATIC_CHECKS.items() if word in ast.unparse(fault.node)]
    return static + sorted((using | in_file) - {""}, key=likelihood, reverse=True)


def _tests_by_line(folder: Path, path: str) -> dict[int, set[str]]:
    by_line: dict[int, set[str]] = {}
    for file in folder.iterdir():
        notes = CoverageData(file)
        notes.read()
        for line, tests in notes.contexts_by_lineno(path).items():
            by_line.setdefault(line, set()).update(tests)
    return by_line


def _tests_using(folder: Path, fault: Fault, root: Path) -> Iterator[str]:
    """Yield the tests that cover a line which names the constant or function with the fault."""
    file = root / fault.path
    *_, definition = (x for x in ast.parse(file.read_bytes()).body if x.lineno <= fault.lines[0])
    name = getattr(definition, "name", "") or re.split(r"\W", ast.unparse(definition))[0]
    for user in (path for part in PRODUCT for path in (root / part).rglob("*.py")):
        source = user.read_text("utf-8")
        if name in source and (user == file or file.stem in source):
            by_line = _tests_by_line(folder, str(user.relative_to(root)))
            for number, line in enumerate(source.splitlines(), 1):
                if re.search(rf"\b{name}\b", line):
                    yield from by_line.get(number, ())


if __name__ == "__main__":
    record(results_folder() / "reach")
    report(results_folder() / "reach")
