"""A shared/exclusive lock for event handlers."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import eventlet
from eventlet.semaphore import Semaphore

POLL_SECONDS = 0.01


class Gate:
    """A lock that handlers normally share; one that may crash the process takes it exclusively."""

    def __init__(self) -> None:
        self._inside = 0
        self._entrance = Semaphore(1)

    @contextmanager
    def shared(self) -> Iterator[None]:
        """Hold the lock in shared mode, waiting for any exclusive holder."""
        with self._entrance:
            self._inside += 1
        try:
            yield
        finally:
            self._inside -= 1

    @contextmanager
    def exclusive(self) -> Iterator[None]:
        """Hold the lock exclusively, waiting for all shared holders to finish."""
        with self._entrance:
            while self._inside:
                eventlet.sleep(POLL_SECONDS)
            yield
