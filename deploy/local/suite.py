"""The test and check commands, `set-up` and `status`."""

import json
import os
import subprocess
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from subprocess import PIPE, STDOUT

from deploy.local.control import Control
from deploy.local.description import VARIABLE
from deploy.local.failure import CannotStart
from deploy.local.isolated_tools import program
from deploy.local.output import echo
from deploy.local.paths import COMMAND, PYTHON, ROOT, DataFolder
from deploy.local.testbed import Testbed
from deploy.local.tiers import TIERS, names_tests

PYTEST = ("-m", "pytest")
COMMANDS = {
    "test": PYTEST,
    "test-system": PYTEST,
    "proofs": ("-m", "tests.proofs"),
    "manual-pictures": (*PYTEST, "tests/browser/manual_pictures.py"),
    "bench": ("-m", "tests.bench"),
    "fuzz": ("-m", "tests.fuzz"),
    "coverage": ("-m", "tests.faults.reach"),
    "faults": ("-m", "tests.faults"),
}
NEED_AN_INSTANCE = ("bench", "fuzz")
"""Commands that need a running instance up front. Under pytest, fixtures start one on demand."""
MAX_WORKERS = 4

PROGRAMS = PYTHON.parent
CHECKS: tuple[tuple[str | Path, ...], ...] = (
    (PROGRAMS / "ruff", "check", "."),
    (PROGRAMS / "ruff", "format", "--check", "."),
    (PROGRAMS / "mypy", "--strict", "services", "gateway", "deploy"),
    ("npm", "run", "--silent", "lint"),
    (PROGRAMS / "pytest", "-q", "tests/architecture"),
)


def run_tests(command: str, rest: list[str]) -> int:
    """Run a test command against new instances and return its exit status."""
    arguments = [str(PYTHON), *COMMANDS[command], *rest]
    if command in TIERS and not names_tests(rest):
        arguments = [str(PYTHON), *PYTEST, *tier_arguments(command), *rest]
    environment = _environment()
    if command not in NEED_AN_INSTANCE:
        return subprocess.run(arguments, cwd=ROOT, env=environment, check=False).returncode
    with Testbed() as bed:
        environment |= bed.environment()
        return subprocess.run(arguments, cwd=ROOT, env=environment, check=False).returncode


def tier_arguments(command: str) -> list[str]:
    """Return pytest's arguments for a whole tier, with a worker for each core."""
    workers = ("-n", str(len(os.sched_getaffinity(0))), f"--maxprocesses={MAX_WORKERS}")
    return [
        *TIERS[command],
        "--durations=10",
        *workers,
        "--dist=loadfile",
        "--no-loadscope-reorder",
    ]


def _environment() -> dict[str, str]:
    # Without cached bytecode, every worker and child process would compile the code again.
    unwanted = (VARIABLE, "PYTHONDONTWRITEBYTECODE")
    environment = {name: value for name, value in os.environ.items() if name not in unwanted}
    return environment | {"PYTHONHASHSEED": "0"}  # all workers must collect the same order


def check() -> int:
    """Run all checks, one per core, continuing after a failure. Return 1 if any failed."""
    templates = (program("djlint"), "--check", "--quiet", "gateway")
    checks = (*CHECKS, (program("import-linter", "lint-imports"),), templates)
    run = partial(
        subprocess.run, cwd=ROOT, env=_environment(), stdout=PIPE, stderr=STDOUT, text=True
    )
    failed = []
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for command, done in zip(checks, pool.map(run, checks), strict=True):
            echo(done.stdout.rstrip())
            failed += [command] if done.returncode else []
    for check in failed:
        echo(f"failed: {' '.join(Path(word).name for word in check)}")
    return 1 if failed else 0


def format_sources() -> int:
    """Format the Python code and the templates."""
    # djLint exits with 1 if it has changed a file.
    subprocess.run([program("djlint"), "--reformat", "--quiet", "gateway"], cwd=ROOT, check=False)
    return subprocess.run([PROGRAMS / "ruff", "format", "."], cwd=ROOT, check=False).returncode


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
