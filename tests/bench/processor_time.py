"""Processor time of the processes of an instance, read from the kernel."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path

from deploy.local.description import Description

TICK_MS = 1000 / os.sysconf("SC_CLK_TCK")
_USER, _CHILDREN_END = 11, 15
"""The indexes of utime, stime, cutime and cstime in /proc/PID/stat, counted after the name."""


def descendants(pid: int) -> list[int]:
    """Return the ids of the process and all its descendants."""
    children = []
    with suppress(FileNotFoundError, ProcessLookupError):  # it has just exited
        for task in Path(f"/proc/{pid}/task").glob("*/children"):
            children += [int(child) for child in task.read_text().split()]
    return [pid, *(below for child in children for below in descendants(child))]


def by_process(testbed: Description) -> dict[str, float]:
    """Return each process's total CPU milliseconds, including running and exited children."""
    return {
        child.name: sum(_used(pid) for pid in descendants(child.pid))
        for child in testbed.control.status()
        if child.pid
    }


def _used(pid: int) -> float:
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except FileNotFoundError, ProcessLookupError:
        return 0.0
    return sum(map(int, fields[_USER:_CHILDREN_END])) * TICK_MS
