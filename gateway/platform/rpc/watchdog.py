"""Detection of a broker connection that is open but delivers no replies.

Heartbeats do not cover this. In a cluster, the nodes that survive a partition delete the exclusive
queues of the others with their bindings, and replies are then dropped as unroutable.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from gateway.platform.rpc.subscription import SERVICES
from services.chassis import clock
from services.chassis.logging import logger

log = logger(__name__)
SILENCE_SECONDS = 8.0
"""How long calls may go without any reply before the connection is tested."""
CHECK_SECONDS = 2.0


class Watchdog:
    """Watches the replies on one connection at a time."""

    def __init__(self, canary: Callable[[str], Awaitable[bool]]) -> None:
        self._canary = canary
        self._silent_since: float | None = None

    def call_sent(self) -> None:
        """Record that a reply is expected."""
        if self._silent_since is None:
            self._silent_since = clock.monotonic()

    def reply_received(self) -> None:
        """Record a reply, also one that came too late for its call."""
        self._silent_since = None

    async def until_silent(self) -> None:
        """Return when no service answers on the connection. One slow call is not enough."""
        self._silent_since = None
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            since = self._silent_since
            if since is not None and clock.monotonic() - since >= SILENCE_SECONDS:
                await asyncio.gather(*map(self._canary, SERVICES))
                if self._silent_since == since:
                    log.warning("broker_silent")
                    return
