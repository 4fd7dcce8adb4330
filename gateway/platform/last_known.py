"""Answers that are the same for everybody: asked for now and then, not for every page."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from typing import Generic, TypeVar

from gateway.platform.rpc import or_none
from services.chassis import clock

LONGEST_WAIT = 1.0
"""Seconds a page waits for what it can do without."""
Answer = TypeVar("Answer")


class LastKnown(Generic[Answer]):
    """The last answer to a question, asked again when it has become old."""

    def __init__(
        self, ask: Callable[[], Awaitable[Answer]], seconds: float, initial: Answer
    ) -> None:
        self._ask = ask
        self._seconds = seconds
        self._asked_at = float("-inf")
        self._asking = asyncio.Lock()
        self.last = initial
        """The last one known, without asking."""

    async def get(self) -> Answer:
        """The answer; the last one known when asking fails or takes too long.

        Whoever comes meanwhile waits for the same answer: pages that fetch what has changed all
        come at once, and do not come again.
        """
        async with self._asking:
            if clock.monotonic() - self._asked_at > self._seconds:
                self._asked_at = clock.monotonic()
                answer = await or_none(self._ask(), within=LONGEST_WAIT)
                self.last = self.last if answer is None else answer
        return self.last

    def expire(self) -> None:
        """Something has changed: ask at the next page."""
        self._asked_at = float("-inf")
