"""A heartbeat to an external monitor, withheld when emergency handling is overdue.

The URL is a dead man's switch (such as healthchecks.io or Dead Man's Snitch), which raises an alarm
after some minutes without a request. It thus detects any failure, including of this process.
"""

from __future__ import annotations

import asyncio
from datetime import timedelta
from functools import partial
from pathlib import Path

import requests
from anyio import to_thread

from gateway.emergency.drain import Drain
from gateway.platform.metrics import HEARTBEATS
from gateway.platform.rpc import CallFailed, Services
from services.chassis import clock
from services.chassis.logging import logger
from services.notify.contract.operations.watching import CheckWatch
from services.notify.contract.types.on_call import VOUCHED

log = logger(__name__)
EVERY_SECONDS = 30.0
TIMEOUT_SECONDS = 5.0
LATE = timedelta(seconds=60)


class Heartbeat:
    """The heartbeat task. It first checks that the spool, the lifeline and notify are on time."""

    def __init__(self, url: str, drain: Drain, services: Services, lifeline: Path) -> None:
        self._url = url
        self._drain = drain
        self._services = services
        self._vouched = lifeline / VOUCHED

    async def run(self) -> None:
        """Send heartbeats until cancelled. Return at once if no URL is configured."""
        while self._url:
            await asyncio.sleep(EVERY_SECONDS)
            try:
                await self.beat()
            except Exception:
                log.exception("heartbeat_failed")

    async def beat(self) -> None:
        """Send one heartbeat, unless a component is overdue."""
        if late := await self.late():
            HEARTBEATS.labels("held_back").inc()
            log.error("emergencies_late", parts=late)
            return
        ping = partial(requests.get, self._url, timeout=TIMEOUT_SECONDS, allow_redirects=False)
        try:
            answer = await to_thread.run_sync(ping, abandon_on_cancel=True)
            outcome = "heard" if answer.ok else "not_heard"
        except requests.RequestException:
            outcome = "not_heard"
        HEARTBEATS.labels(outcome).inc()

    async def late(self) -> list[str]:
        """Return the names of the components (spool, lifeline, notify) that are a minute
        overdue.
        """
        late = []
        now, oldest = clock.now(), self._drain.oldest
        if oldest is not None and now - oldest > LATE:
            late.append("spool")
        if now.timestamp() - self._lifeline_vouched_at() > LATE.total_seconds():
            late.append("lifeline")
        try:
            late += (await self._services.call(CheckWatch())).late
        except CallFailed:
            late.append("notify")
        return late

    def _lifeline_vouched_at(self) -> float:
        try:
            return self._vouched.stat().st_mtime
        except OSError:
            return 0.0
