"""Service liveness checks, so that a call fails fast when no instance is running."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

from pika.exceptions import AMQPError

from gateway.platform.rpc.connection import AsyncChannel, log_if_refused, open_channel
from gateway.platform.rpc.failures import ServiceUnavailable
from services.chassis import clock

PRESENT_SECONDS, ABSENT_SECONDS = 1.0, 0.2
"""Seconds to cache a liveness result. Absence expires sooner, to notice a restart quickly."""


class Presence:
    """A liveness check that counts a service's consumers with a passive queue declare.

    Results are cached briefly. After a call times out, the service must answer a canary call before
    the next one. Only the canary is used if the broker refuses the declare: RabbitMQ 4.2.6 and
    4.3.0 require `configure` for it, which would let the gateway delete the queue.
    """

    def __init__(self, canary: Callable[[str], Awaitable[bool]]) -> None:
        self._canary = canary
        self._channel: AsyncChannel | None = None
        self._connection: Any = None
        self._known: dict[str, tuple[float, bool]] = {}
        self._suspected: set[str] = set()
        self._declare_refused: set[str] = set()
        self._asking: dict[str, asyncio.Task[bool]] = {}

    def use(self, channel: AsyncChannel, connection: Any) -> None:
        """Switch to a new connection's channel and clear the cache, as permissions may have
        changed.
        """
        self._channel, self._connection = channel, connection
        self._declare_refused.clear()
        self._known.clear()

    def reset(self) -> None:
        """Drop the channel and the cached results after the connection is lost."""
        self._channel = None
        self._known.clear()

    def suspect(self, service: str) -> None:
        """Mark a service as having timed out, so that it must first answer a no-op test call."""
        self._suspected.add(service)
        self._known.pop(service, None)

    async def ensure(self, service: str) -> None:
        """Raise ServiceUnavailable if the service's RPC queue has no live consumer."""
        asked_at, present = self._known.get(service, (float("-inf"), False))
        if clock.monotonic() - asked_at > (PRESENT_SECONDS if present else ABSENT_SECONDS):
            asking = self._asking.get(service)
            if asking is None:
                asking = asyncio.create_task(self._probe(service))
                self._asking[service] = asking
                asking.add_done_callback(lambda _: self._asking.pop(service, None))
            present = await asyncio.shield(asking)
        if not present:
            raise ServiceUnavailable(service)

    async def _probe(self, service: str) -> bool:
        consumers = await self._consumers(service)
        present = bool(consumers)
        if consumers is None or (present and service in self._suspected):
            present = await self._canary(service)
            if present:
                self._suspected.discard(service)
        self._known[service] = (clock.monotonic(), present)
        return present

    async def _consumers(self, service: str) -> int | None:
        """Return the service's consumer count; None if the broker does not permit the check."""
        channel = self._channel
        if channel is None:
            return 0
        if service in self._declare_refused:
            return None
        try:
            if not channel.is_open:
                channel = self._channel = await open_channel(self._connection)
            frame = await channel.call("queue_declare", f"rpc-{service}", passive=True)
        except (AMQPError, OSError, TimeoutError) as problem:
            if log_if_refused(problem):
                self._declare_refused.add(service)
                return None
            return 0
        count: int = frame.method.consumer_count
        return count
