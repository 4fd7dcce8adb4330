"""Rounds of work in a thread: run, rest when there was nothing, survive every failure."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable, Sequence

from services.chassis.logging import logger

log = logger(__name__)
MAX_PAUSE_SECONDS = 5.0
NICENESS = 10
"""Niceness of work that nobody waits for."""


class Loop:
    """One thread; a round that did something is followed by another at once.

    After one that did nothing it rests for `every` seconds, or until it is woken. One of low
    priority lets all others go first.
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
        """Begin."""
        self._thread.start()

    def wake_up(self) -> None:
        """Look for work now."""
        self._woken.set()

    def stop(self) -> None:
        """End after the round that is going on."""
        self._is_stopping = True
        self._woken.set()

    def join(self) -> None:
        """Wait for the round that is going on."""
        self._thread.join()

    def ensure_alive(self) -> None:
        """Raises RuntimeError when the thread has ended; for readiness."""
        if not self._thread.is_alive():
            raise RuntimeError(self._name)

    def _run(self) -> None:
        pause = 0.0
        if self._low_priority:
            os.setpriority(os.PRIO_PROCESS, 0, NICENESS)  # of this thread alone (Linux)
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
    """So many of those that rest; who works looks again by itself."""
    for loop in [each for each in loops if each.is_idle][:wanted]:
        loop.wake_up()
