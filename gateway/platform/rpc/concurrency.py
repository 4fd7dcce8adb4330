"""Concurrency limit on expensive service calls, with a short queue.

Without it, a burst of logins would occupy all of a service's workers with password hashing. A call
rejected here has not been sent.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from gateway.platform.rpc.failures import ServiceUnavailable

MAX_CONCURRENT = 4
"""Concurrent expensive calls per service: enough to occupy both of its password hashing slots."""
MAX_WAITING = 50
LONGEST_WAIT_SECONDS = 4.0
RETRY_AFTER_SECONDS = 3


class ConcurrencyLimiter:
    """A limit on concurrent expensive (`heavy`) calls to one service."""

    def __init__(self, service: str) -> None:
        self._service = service
        self._slots = asyncio.Semaphore(MAX_CONCURRENT)
        self._waiting = 0

    @asynccontextmanager
    async def slot(self) -> AsyncIterator[None]:
        """Hold a slot for one call. Raises ServiceUnavailable if the queue is full or too slow."""
        if self._slots.locked() and self._waiting >= MAX_WAITING:
            raise ServiceUnavailable(self._service, RETRY_AFTER_SECONDS)
        self._waiting += 1
        try:
            async with asyncio.timeout(LONGEST_WAIT_SECONDS):
                await self._slots.acquire()
        except TimeoutError:
            raise ServiceUnavailable(self._service, RETRY_AFTER_SECONDS) from None
        finally:
            self._waiting -= 1
        try:
            yield
        finally:
            self._slots.release()
