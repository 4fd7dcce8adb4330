"""The test and check commands, `set-up` and `status`."""

import json
import os
import subprocess
from pathlib import Path

from deploy.local.control import Control
from deploy.local.description import VARIABLE
from deploy.local.failure import CannotStart
from deploy.local.output import echo
from deploy.local.paths import COMMAND, PYTHON, ROOT, DataFolder
from deploy.local.testbed import Testbed

PYTEST = ("-m", "pytest", "-p", "no:pytest_nameko")
COMMANDS = {
    "test": PYTEST,
    "test-system": PYTEST,
    "proofs": ("-m", "tests.proofs"),
    "manual-pictures": (*PYTEST, "tests/browser/manual_pictures.py"),
    "bench": ("-m", "tests.bench"),
    "fuzz": ("-m", "tests.fuzz"),
    "faults": ("-m", "tests.faults"),
}
TIERS = {"test": "not system or main_job", "test-system": "system and not main_job"}
"""The pytest marker expression of each test command.

Every test matches exactly one. `make test` with arguments selects from all tests.
"""
NEED_AN_INSTANCE = ("bench", "fuzz")
"""Commands that need a running instance up front. Under pytest, fixtures start one on demand."""
PARALLEL_OPTIONS = ("-n", "2", "--dist", "loadscope", "--no-loadscope-reorder", "--durations", "15")
"""Two processes, each with its own instance; tests/conftest.py distributes the files."""

PROGRAMS = PYTHON.parent
CHECKS: tuple[tuple[str | Path, ...], ...] = (
    (PROGRAMS / "ruff", "check", "."),
    (PROGRAMS / "ruff", "format", "--check", "."),
    (PROGRAMS / "mypy", "--strict", "services", "gateway", "deploy"),
    (PROGRAMS / "lint-imports",),
    ("npm", "run", "--silent", "lint"),
    (PROGRAMS / "pytest", "-p", "no:pytest_nameko", "-q", "tests/architecture"),
)


def run_tests(command: str, rest: list[str]) -> int:
    """Run a test command against new instances and return its exit status."""
    arguments = [str(PYTHON), *COMMANDS[command], *rest]
    if command == "test-system" or (command == "test" and not rest):
        arguments += ["-m", TIERS[command], *(() if rest else PARALLEL_OPTIONS)]
    # Both processes must collect the same tests in the same order, sets included.
    environment = {**os.environ, "PYTHONHASHSEED": "0"}
    environment.pop(VARIABLE, None)
    if command not in NEED_AN_INSTANCE:
        return subprocess.run(arguments, cwd=ROOT, env=environment, check=False).returncode
    with Testbed() as bed:
        environment |= bed.environment()
        return subprocess.run(arguments, cwd=ROOT, env=environment, check=False).returncode


def check() -> int:
    """Run all checks, continuing after a failure. Return 1 if any failed."""
    failed = [check for check in CHECKS if subprocess.run(check, cwd=ROOT, check=False).returncode]
    for check in failed:
        echo(f"failed: {' '.join(Path(word).name for word in check)}")
    return 1 if failed else 0


def set_up(data: DataFolder, rest: list[str]) -> int:
    """Run identity's `set_up` command against the local instance to create a utility."""
    if not data.environment.exists():
        raise CannotStart(f"No portal has been started in {data.root}: run `{COMMAND} up` first.")
    environment = json.loads(data.environment.read_text())["identity"]
    command = [str(PYTHON), "-m", "services.identity.set_up", *rest]
    return subprocess.run(command, cwd=ROOT, env=environment, check=False).returncode


def status(data: DataFolder) -> int:
    """Print each process's id, port and restart count."""
    try:
        children = Control(data.root).status()
    except ConnectionError as nothing:
        raise CannotStart(f"{str(nothing).capitalize()}.") from nothing
    for child in children:
        echo(
            f"{child.name:<24} pid {child.pid or '-':<8} port {child.port or '-':<6}"
            f" restarts {child.restarts}"
        )
    return 0
