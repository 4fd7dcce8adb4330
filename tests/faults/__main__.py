"""Mutation testing: put random faults into a copy of the code, and run the tests that cover each.

A first run of the unit and storage tests records which test covers which line. To try a fault
against a system test, give its number and the test. Results go to `results` in the data folder.
"""

from __future__ import annotations

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from queue import SimpleQueue

from deploy.local.description import VARIABLE
from deploy.local.output import echo
from deploy.local.paths import ROOT, TRAVERSABLE_MODE
from deploy.local.testbed import Testbed
from tests.faults import reach
from tests.faults.kinds import Fault, draw, find_all
from tests.support.runs import results_folder, store_results

LINKED = (".venv", "node_modules")
PYTEST = (sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider")
MAX_TESTS = 150
"""The maximum number of covering tests to run per fault before it counts as undetected."""
SLOWEST = ("test_random_lives", "test_twin_lives", "test_missing_features", "editor_round_trip")
"""Files that cover much and take minutes. They run last, if no other test notices the fault."""
AIM = 0.9
FAILED = re.compile(r"^(?:FAILED |ERROR |ImportError while loading conftest .*/)(tests/\S+)", re.M)


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="make faults ARGS=...", description=__doc__)
    parser.add_argument("--seed", type=int, required=True, help="the same draws the same faults")
    parser.add_argument("--count", type=int, default=60)
    parser.add_argument("--only", type=int, action="append", help="the fault of this number")
    parser.add_argument("--keep-notes", action="store_true", help="the code has not changed since")
    parser.add_argument("tests", nargs="*", help="these tests instead, with a system of their own")
    return parser.parse_args()


def noticed_by(fault: Fault, tests: list[str], copy: Path, environment: dict[str, str]) -> str:
    """Apply the fault to the copy and return the first failing test, or an empty string."""
    if not tests:
        return ""
    file = copy / fault.path
    source = file.read_bytes()
    file.write_bytes(fault.put_into(source))
    try:
        # A folder's tests run together, so that they set up their shared fixtures once.
        folders = [Path(test).parent for test in tests]
        grouped = sorted(tests, key=lambda test: folders.index(Path(test).parent))
        grouped.sort(key=lambda test: any(name in test for name in SLOWEST))
        command = [*PYTEST, "-x", "--tb=no", *grouped]
        ran = subprocess.run(
            command, cwd=copy, env=environment, capture_output=True, text=True, check=False
        )
    finally:
        file.write_bytes(source)
    failed = FAILED.search(ran.stdout + ran.stderr)
    if ran.returncode and not failed:
        raise RuntimeError(f"The tests did not run with {fault}: {ran.stdout}{ran.stderr}")
    return failed[1] if failed else ""


def _copy_code(to: Path) -> None:
    shutil.copytree(ROOT, to, ignore=shutil.ignore_patterns(".git", "var", ".*_cache", *LINKED))
    for name in LINKED:
        (to / name).symlink_to(ROOT / name)


def main() -> int:
    """Run the mutation test; return 1 if fewer than 90 % of the faults were detected."""
    chosen = _arguments()
    drawn = dict(enumerate(draw(find_all(ROOT), chosen.seed, chosen.count), 1))
    faults = {number: drawn[number] for number in chosen.only or drawn}
    notes = results_folder() / "reach"
    if not (chosen.tests or chosen.keep_notes):
        reach.record(notes)
    workers = 1 if chosen.tests else len(os.sched_getaffinity(0))
    with Testbed(("postgres",)) as testbed, tempfile.TemporaryDirectory() as folder:
        environment = {**testbed.environment(), "PYTHONDONTWRITEBYTECODE": "1"}
        if chosen.tests:
            del environment[VARIABLE]
        Path(folder).chmod(TRAVERSABLE_MODE)
        copies: SimpleQueue[Path] = SimpleQueue()
        for worker in range(workers):
            _copy_code(copy := Path(folder, str(worker)))
            copies.put(copy)

        def try_fault(fault: Fault) -> tuple[str, int]:
            tests = chosen.tests or reach.find_tests(notes, fault)[:MAX_TESTS]
            free = copies.get()
            try:
                return noticed_by(fault, tests, free, environment), len(tests)
            finally:
                copies.put(free)

        noticed: list[str] = []
        with ThreadPoolExecutor(workers) as pool:
            outcomes = pool.map(try_fault, faults.values())
            for (number, fault), (test, tried) in zip(faults.items(), outcomes, strict=True):
                noticed += [test] if test else []
                result = {"fault": str(fault), "noticed_by": test or None}
                store_results(f"faults-{chosen.seed}.json", {f"{number:03}": result})
                echo(f"{number:>2} {fault}\n   {test or f'NOT NOTICED by {tried} tests'}")
        if again := sorted({test.partition("[")[0] for test in noticed if "::" in test}):
            echo("Those that noticed must pass without a fault:")
            subprocess.run([*PYTEST, *again], cwd=copy, env=environment, check=True)
    echo(f"{len(noticed)} of {len(faults)} faults noticed")
    return int(len(noticed) < AIM * len(faults))


if __name__ == "__main__":
    sys.exit(main())
