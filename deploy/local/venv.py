"""Installation of the locked Python packages into `.venv`. Standard library only."""

import fcntl
import hashlib
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.local.failure import CannotStart
from deploy.local.output import echo, long_step
from deploy.local.paths import PYTHON, ROOT, VENV

LOCK_TO_RUN = ROOT / "requirements.lock"
LOCK_TO_TEST = ROOT / "requirements-dev.lock"
STAMP = VENV / f"installed-{sys.implementation.cache_tag}.json"
"""Names the version of Python, so that another one rebuilds the environment."""


def digest(lock: Path) -> str:
    """Return the SHA-256 hash of a lock file."""
    return hashlib.sha256(lock.read_bytes()).hexdigest()


def ensure(*, for_tests: bool) -> None:
    """Install the lock file's packages into `.venv`, unless the stamp file is up to date.

    The stamp is written last, so a `.venv` without one is incomplete and is rebuilt.
    """
    if _is_installed(for_tests):
        return
    with _install_lock():
        if not _is_installed(for_tests):
            _install(LOCK_TO_TEST if for_tests else LOCK_TO_RUN)


def _stamp() -> dict[str, str]:
    try:
        return dict(json.loads(STAMP.read_text()))
    except OSError, ValueError:
        return {}


def _is_installed(for_tests: bool) -> bool:
    """Return whether `.venv` is up to date. The development lock includes the runtime lock."""
    enough = [LOCK_TO_TEST] if for_tests else [LOCK_TO_RUN, LOCK_TO_TEST]
    stamp = _stamp()
    return PYTHON.exists() and any(stamp.get(lock.name) == digest(lock) for lock in enough)


def _install(lock: Path) -> None:
    if not _stamp() or not PYTHON.exists():
        echo("Building .venv")
        _run(
            [sys.executable, "-m", "venv", "--clear", str(VENV)],
            "The virtual environment could not be created",
        )
    STAMP.unlink(missing_ok=True)
    mark = digest(lock)
    pip = [
        str(PYTHON),
        "-m",
        "pip",
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--no-input",
    ]
    with long_step(f"Installing Python packages from {lock.name}"):
        _run([*pip, "--require-hashes", "-r", str(lock)], "Python packages could not be installed")
    STAMP.write_text(json.dumps({lock.name: mark}))


def _run(command: list[str], failure_message: str) -> None:
    done = subprocess.run(command, capture_output=True, text=True, check=False, env=_environment())
    if done.returncode != 0:
        lines = [line for line in (done.stderr + done.stdout).strip().splitlines() if line.strip()]
        raise CannotStart(
            f"{failure_message}: {lines[-1] if lines else f'status {done.returncode}'}"
        )


def _environment() -> dict[str, str]:
    """Return the environment without variables that would redirect pip away from `.venv`."""
    return {
        name: value
        for name, value in os.environ.items()
        if name not in ("PYTHONHOME", "PIP_TARGET", "PIP_USER")
    }


@contextmanager
def _install_lock() -> Iterator[None]:
    """Lock the requirements file, so that concurrent commands do not both build `.venv`."""
    with LOCK_TO_RUN.open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
