"""Distinguish a slow start from a stalled one, by looking at the instance's processes."""

import asyncio
import contextlib
import os
from collections.abc import Iterator
from pathlib import Path

SAMPLES, SAMPLE_SECONDS = 30, 0.1
BUSY_SHARE = 0.5
"""The share of samples in which a process must be busy for start-up to count as progressing.

An instance that only polls stays below this, even on a loaded machine.
"""
_BUSY_STATES = ("R", "D")
"""Running or waiting for a processor, and waiting for the disk."""


async def is_working() -> bool:
    """Return whether any descendant process is busy in most samples over three seconds.

    All are counted because a process may be idle while it waits for another, such as the broker.
    """
    busy = 0
    for _ in range(SAMPLES):
        busy += any(_is_busy(thread) for thread in _threads_below(os.getpid()))
        await asyncio.sleep(SAMPLE_SECONDS)
    return busy >= BUSY_SHARE * SAMPLES


def _threads_below(root: int) -> Iterator[Path]:
    children: dict[str, list[Path]] = {}
    for process in Path("/proc").glob("[0-9]*"):
        if fields := _stat(process):
            children.setdefault(fields[1], []).append(process)
    waiting = children.pop(str(root), [])
    while waiting:
        process = waiting.pop()
        waiting += children.pop(process.name, [])
        with contextlib.suppress(OSError):
            yield from list((process / "task").iterdir())


def _is_busy(thread: Path) -> bool:
    return "".join(_stat(thread)[:1]) in _BUSY_STATES


def _stat(place: Path) -> list[str]:
    """Return the fields of /proc/PID/stat from the state onwards, or [] if the process exited."""
    try:
        return (place / "stat").read_text(errors="replace").rpartition(")")[2].split()
    except OSError:
        return []
