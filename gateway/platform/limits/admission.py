"""Admission control: reads wait while the portal is busy, and are refused if they wait too long.

The load is the number of reads that have not begun their response. By Little's law, one takes that
number divided by the rate of responses, so the limit follows the measured rate. Writes are not
counted, since a slow upload costs nothing, but they lower the limit by slowing the reads.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from services.chassis import clock

TARGET_SECONDS = 0.25
"""The time that an admitted read should take while the portal is saturated."""
MIN_READS = 8
"""The lowest limit, since the rate of responses is also low when there is little to do."""
RATE_SECONDS = 2.0
MAX_WAIT_SECONDS = 0.8
SLOW_SECONDS = 1.0
"""A read stops counting after this long, so that a report or a hung service blocks nothing else."""
RELEASE = "release_admission"
"""The key of a read's `Release` in its ASGI scope."""
Release = Callable[[], None]


class Admission:
    """Counts the reads in progress, and admits waiting requests in order of priority."""

    def __init__(self) -> None:
        self._in_progress: set[object] = set()
        self._responses: deque[float] = deque()
        self._pages: deque[asyncio.Future[Release]] = deque()
        self._background: deque[asyncio.Future[Release]] = deque()

    def try_admit(self) -> Release | None:
        """Admit a request if it need not wait."""
        has_room = not self._pages and not self._background and self._has_room()
        return self._hold() if has_room else None

    async def wait(self, *, background: bool) -> Release | None:
        """Wait for room after `try_admit` has failed; return None if there is none in time."""
        queue = self._background if background else self._pages
        turn = asyncio.get_running_loop().create_future()
        queue.append(turn)
        try:
            await asyncio.wait([turn], timeout=MAX_WAIT_SECONDS)
        finally:
            if not turn.done():
                queue.remove(turn)
        return turn.result() if turn.done() else None

    def _has_room(self) -> bool:
        since = clock.monotonic() - RATE_SECONDS
        while self._responses and self._responses[0] < since:
            self._responses.popleft()
        rate = len(self._responses) / RATE_SECONDS
        return len(self._in_progress) < max(MIN_READS, rate * TARGET_SECONDS)

    def _hold(self) -> Release:
        def release() -> None:
            timer.cancel()
            self._responses.append(clock.monotonic())
            self._admit_next(release)

        self._in_progress.add(release)
        timer = asyncio.get_running_loop().call_later(SLOW_SECONDS, self._admit_next, release)
        return release

    def _admit_next(self, ended: Release) -> None:
        self._in_progress.discard(ended)
        while self._has_room() and (queue := self._pages or self._background):
            queue.popleft().set_result(self._hold())


class ReleaseAdmission:
    """Middleware that stops counting a read when its response begins, even if that is a stream."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        def release() -> None:
            if held := scope.pop(RELEASE, None):
                held()

        async def release_and_send(message: Message) -> None:
            release()
            await send(message)

        try:
            await self._app(scope, receive, release_and_send)
        finally:
            release()
