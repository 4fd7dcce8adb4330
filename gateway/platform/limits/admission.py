"""Admission control: reads wait while the services are busy, and are refused if they wait too long.

The load is the number of service calls in progress. By Little's law, a call waits for that number
divided by the rate of replies, so the limit follows the measured rate. Requests that change
something, and emergencies, are never held back, but their calls count.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager

from services.chassis import clock

TARGET_SECONDS = 0.15
"""The time that a call should take while the services are saturated."""
MIN_CALLS = 12
"""The lowest limit, since the rate of replies is also low when there is little to do."""
RATE_SECONDS = 2.0
MAX_WAIT_SECONDS = 0.8
SLOW_SECONDS = 1.0
"""A call stops counting after this long, so that a report or a hung service blocks nothing else."""
FIRST_CALL_SECONDS = 0.01
"""An admitted request counts as a call for this long, until it has sent its own."""


class Admission:
    """Counts the calls in progress, and admits waiting requests in order of priority."""

    def __init__(self) -> None:
        self._in_progress: set[object] = set()
        self._replies: deque[float] = deque()
        self._pages: deque[asyncio.Future[None]] = deque()
        self._background: deque[asyncio.Future[None]] = deque()

    def try_admit(self) -> bool:
        """Admit a request if it need not wait."""
        has_room = not self._pages and not self._background and self._has_room()
        if has_room:
            self._hold(FIRST_CALL_SECONDS)
        return has_room

    async def wait(self, *, background: bool) -> bool:
        """Wait for room after `try_admit` has failed; return False if there is none in time."""
        queue = self._background if background else self._pages
        turn = asyncio.get_running_loop().create_future()
        queue.append(turn)
        try:
            await asyncio.wait([turn], timeout=MAX_WAIT_SECONDS)
        finally:
            if not turn.done():
                queue.remove(turn)
        return turn.done()

    @contextmanager
    def call(self) -> Iterator[None]:
        """Count a service call while it waits for its reply."""
        key, timer = self._hold(SLOW_SECONDS)
        try:
            yield
            self._replies.append(clock.monotonic())
        finally:
            timer.cancel()
            self._release(key)

    def _has_room(self) -> bool:
        since = clock.monotonic() - RATE_SECONDS
        while self._replies and self._replies[0] < since:
            self._replies.popleft()
        rate = len(self._replies) / RATE_SECONDS
        return len(self._in_progress) < max(MIN_CALLS, rate * TARGET_SECONDS)

    def _hold(self, seconds: float) -> tuple[object, asyncio.TimerHandle]:
        key = object()
        self._in_progress.add(key)
        return key, asyncio.get_running_loop().call_later(seconds, self._release, key)

    def _release(self, key: object) -> None:
        self._in_progress.discard(key)
        while self._has_room() and (queue := self._pages or self._background):
            queue.popleft().set_result(None)
            self._hold(FIRST_CALL_SECONDS)
