"""A time-limited cache for service replies that are the same for every user."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from gateway.platform.rpc import or_none
from services.chassis import clock

MAX_WAIT = 1.0
"""Maximum seconds that a page waits for optional data."""


class LastKnown[Answer]:
    """A cached reply that is fetched again after `seconds`, and retained if that fetch fails."""

    def __init__(
        self, ask: Callable[[], Awaitable[Answer]], seconds: float, initial: Answer
    ) -> None:
        self._request = ask
        self._seconds = seconds
        self._asked_at = float("-inf")
        self._asking = asyncio.Lock()
        self._fetch: asyncio.Task[None] | None = None
        self.last = initial
        """The cached value; reading it never triggers a fetch."""

    async def get(self) -> Answer:
        """Return the value, refreshing it if stale. On failure or timeout, return the previous
        value. A reply that comes after the timeout is still stored.

        Concurrent callers wait for the same refresh: after a change all open pages reload at once,
        and only once, so they must not get the old value.
        """
        async with self._asking:
            if clock.monotonic() - self._asked_at > self._seconds:
                self._asked_at = clock.monotonic()
                if self._fetch:
                    self._fetch.cancel()  # its reply may be older than the next
                self._fetch = asyncio.create_task(self._refresh())
                await asyncio.wait([self._fetch], timeout=MAX_WAIT)
        return self.last

    async def _refresh(self) -> None:
        answer = await or_none(self._request())
        self.last = self.last if answer is None else answer

    def expire(self) -> None:
        """Mark the value as stale, so that the next `get` fetches it."""
        self._asked_at = float("-inf")
