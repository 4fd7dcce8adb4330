"""A background worker loop that sleeps when idle and survives exceptions."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable, Sequence

from services.chassis.logging import logger

log = logger(__name__)
MAX_PAUSE_SECONDS = 5.0
NICENESS = 10
"""The niceness of low-priority worker threads."""


class Loop:
    """A worker thread that calls `once` repeatedly for as long as it finds work.

    When there is none, it sleeps for `every` seconds or until woken. A `low_priority` thread runs
    at a lower CPU priority.
    """

    def __init__(
        self, name: str, every: float, once: Callable[[], int], *, low_priority: bool = False
    ) -> None:
        self.is_idle = False
        self._low_priority = low_priority
        self._every = every
        self._once = once
        self._name = name
        self._woken = threading.Event()
        self._is_stopping = False
        self._thread = threading.Thread(target=self._run, name=name)

    def start(self) -> None:
        """Start the worker thread."""
        self._thread.start()

    def wake_up(self) -> None:
        """Wake the worker so that it looks for work immediately."""
        self._woken.set()

    def stop(self) -> None:
        """Ask the worker to stop after its current iteration."""
        self._is_stopping = True
        self._woken.set()

    def join(self) -> None:
        """Wait for the worker thread to exit."""
        self._thread.join()

    def ensure_alive(self) -> None:
        """Raise RuntimeError if the thread has exited. Used as a readiness check."""
        if not self._thread.is_alive():
            raise RuntimeError(self._name)

    def _run(self) -> None:
        pause = 0.0
        if self._low_priority:
            os.setpriority(os.PRIO_PROCESS, 0, NICENESS)  # affects only this thread on Linux
        while not self._is_stopping:
            self._woken.clear()
            try:
                did = self._once()
                pause = 0.0
            except Exception as problem:
                log.warning("round_failed", loop=self._name, problem=type(problem).__name__)
                did, pause = 0, min(max(0.2, pause * 2), MAX_PAUSE_SECONDS)
            if not (did or self._is_stopping):
                self.is_idle = True
                self._woken.wait(max(self._every, pause))
                self.is_idle = False


def wake_up(loops: Sequence[Loop], wanted: int) -> None:
    """Wake up to `wanted` idle workers. Busy workers look for more work by themselves."""
    for loop in [each for each in loops if each.is_idle][:wanted]:
        loop.wake_up()
