"""The sandbox of every child process that reads a user's file. Standard library only.

seccomp allows only the listed system calls, and Landlock only the given paths. Neither needs
privileges, so both work in a container. Decision 18 gives the reasons.
"""

from __future__ import annotations

import resource
import sys
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from importlib import import_module
from pathlib import Path

from services.chassis.confinement import landlock, seccomp

MAX_FILE_BYTES = 100 * 1024 * 1024
"""The size limit of each file in a workspace."""


@dataclass(frozen=True)
class Workspace:
    """The paths of a converter: a temporary folder of its own, and its read-only installation."""

    folder: Path
    readable: Sequence[Path]


def missing_features() -> list[str]:
    """Return the names of the sandbox's kernel features that are unavailable."""
    available = {"seccomp": seccomp.is_available(), "Landlock": landlock.version() > 0}
    return [name for name, found in available.items() if not found]


def finish_lazy_imports() -> None:
    """Load the modules that libraries have deferred, which a confined process could not open."""
    tried: set[str] = set()
    while pending := sys.lazy_modules - tried:
        tried |= pending
        for name in pending:
            with suppress(ImportError):  # `from a import b` is listed as `a` and `a.b`
                import_module(name)


def confine(cpu_seconds: int, memory: int, workspace: Workspace | None = None) -> None:
    """Restrict this process for good. Call it while the process has a single thread.

    Afterwards the process can use its open descriptors, but cannot open or change a file outside
    `workspace`, create a socket or a process, or signal another process. `memory` limits the
    address space, in bytes.

    A kernel feature that is missing is skipped, but a workspace requires them all. Raises OSError
    in that case, and if the kernel refuses a restriction.
    """
    missing = missing_features()
    if workspace and missing:
        raise OSError(f"the kernel lacks {' and '.join(missing)}")
    if "Landlock" not in missing:
        landlock.restrict(*(workspace.readable, [workspace.folder]) if workspace else ((), ()))
    resource.setrlimit(resource.RLIMIT_CPU, (cpu_seconds, cpu_seconds + 1))
    limits = {
        resource.RLIMIT_AS: memory,
        resource.RLIMIT_CORE: 0,
        resource.RLIMIT_FSIZE: MAX_FILE_BYTES if workspace else 0,
    }
    if not workspace:
        limits[resource.RLIMIT_NOFILE] = 0
    for name, limit in limits.items():
        resource.setrlimit(name, (limit, limit))
    if "seccomp" not in missing:
        seccomp.restrict(with_paths=workspace is not None)
