"""A scheduler for delayed jobs, with a fixed number of workers.

A pending job costs one timer handle rather than a task. Due jobs queue for the workers, so a burst
of callbacks neither exhausts memory nor overloads the portal.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable

Job = Callable[[], Awaitable[None]]

WORKERS = 24
log = logging.getLogger(__name__)


class Agenda:
    """Runs jobs after a delay in seconds. Call `open` inside the event loop."""

    def __init__(self, workers: int = WORKERS) -> None:
        self._due: asyncio.Queue[Job] = asyncio.Queue()
        self._size = workers
        self._workers: list[asyncio.Task[None]] = []

    def open(self) -> None:
        self._workers = [asyncio.create_task(self._work()) for _ in range(self._size)]

    async def close(self) -> None:
        """Stop the workers immediately, discarding pending jobs."""
        for worker in self._workers:
            worker.cancel()
        await asyncio.gather(*self._workers, return_exceptions=True)

    def after(self, delay: float, job: Job) -> None:
        asyncio.get_running_loop().call_later(delay, self._due.put_nowait, job)

    async def _work(self) -> None:
        while True:
            job = await self._due.get()
            try:
                await job()
            except Exception:
                log.exception("a planned job failed")
