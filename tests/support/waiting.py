"""Poll for a condition with a timeout and a descriptive failure message."""

from __future__ import annotations

import threading
from collections.abc import Callable

from services.chassis import clock

TIMEOUT_SECONDS = 30.0
"""How long every test waits for a condition, in `until` and in the browser."""
MIN_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 0.02, 0.25
"""The pause between polls grows, so that polling does not slow down what it waits for."""


class NeverHappened(AssertionError):
    """The condition was not met before the timeout."""


def until[T](look: Callable[[], T], *, within: float = TIMEOUT_SECONDS, what: str = "") -> T:
    """Return the first truthy result of `look`; raise NeverHappened after `within` seconds."""
    pause = MIN_PAUSE_SECONDS
    ends = clock.monotonic() + within
    while True:
        answer = look()
        if answer:
            return answer
        if clock.monotonic() > ends:
            raise NeverHappened(f"{what or look} within {within} s; last seen: {answer!r}")
        threading.Event().wait(pause)
        pause = min(pause * 1.3, MAX_PAUSE_SECONDS)


class Worker:
    """A fake background worker that records whether it was woken."""

    def __init__(self, *, busy: bool = False) -> None:
        self.busy = busy
        self.woken = threading.Event()

    @property
    def is_idle(self) -> bool:
        """Whether the worker is neither busy nor woken."""
        return not (self.busy or self.woken.is_set())

    def wake_up(self) -> None:
        """Record the wake-up."""
        self.woken.set()
