"""Awaitable wrappers around pika's callback-based AMQP connection and channel."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from typing import Any

from pika.adapters.asyncio_connection import AsyncioConnection
from pika.channel import Channel
from pika.exceptions import AMQPError, ChannelClosedByBroker, ProbableAuthenticationError
from pika.spec import ACCESS_REFUSED

from services.chassis.connections import broker_parameters
from services.chassis.logging import logger

log = logger(__name__)
OPEN_SECONDS = 5.0


class _Connection(AsyncioConnection):
    """A connection that sends a message in one TCP segment, where pika sends each frame alone."""

    def _output_marshaled_frames(self, marshaled_frames: Sequence[bytes]) -> None:
        super()._output_marshaled_frames([b"".join(marshaled_frames)])


def log_if_refused(problem: BaseException) -> bool:
    """Log a 403 from the broker, for the login or a permission; False for any other failure."""
    if isinstance(problem, ProbableAuthenticationError) and f"({ACCESS_REFUSED})" in str(problem):
        reason = "login refused"
    elif isinstance(problem, ChannelClosedByBroker) and problem.reply_code == ACCESS_REFUSED:
        reason = problem.reply_text
    else:
        return False
    log.error("broker_access_refused", code=ACCESS_REFUSED, reason=reason, setting="AMQP_URI")
    return True


async def connect(uri: str, on_lost: Callable[[], None]) -> AsyncioConnection:
    """Open a broker connection.

    `on_lost` is called once when it closes. Raises OSError, AMQPError.
    """
    loop = asyncio.get_running_loop()
    opened: asyncio.Future[None] = loop.create_future()

    def failed(_connection: Any, problem: Any) -> None:
        if not opened.done():
            reason = problem if isinstance(problem, Exception) else OSError(str(problem))
            opened.set_exception(reason)

    def closed(_connection: Any, _reason: Any) -> None:
        failed(_connection, OSError("closed while opening"))
        on_lost()

    connection = _Connection(
        broker_parameters(uri),
        on_open_callback=lambda _: None if opened.done() else opened.set_result(None),
        on_open_error_callback=failed,
        on_close_callback=closed,
        custom_ioloop=loop,
    )
    async with asyncio.timeout(OPEN_SECONDS):
        await opened
    return connection


class AsyncChannel:
    """An AMQP channel with awaitable methods. Pending calls fail if the broker closes it."""

    def __init__(self, channel: Channel) -> None:
        self.raw = channel
        self._pending: set[asyncio.Future[Any]] = set()
        channel.add_on_close_callback(self._closed)

    @property
    def is_open(self) -> bool:
        return bool(self.raw.is_open)

    def on_close(self, callback: Callable[[], None]) -> None:
        """Register a callback for when the channel closes or the broker cancels its consumer."""
        self.raw.add_on_cancel_callback(lambda *_: callback())
        self.raw.add_on_close_callback(lambda *_: callback())

    async def call(self, method: str, *args: Any, **kwargs: Any) -> Any:
        """Call a channel method and await the broker's reply.

        Raises AMQPError if the channel closes, or TimeoutError.
        """
        finished: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        self._pending.add(finished)
        try:
            getattr(self.raw, method)(
                *args, callback=lambda frame: _settle(finished, frame), **kwargs
            )
            async with asyncio.timeout(OPEN_SECONDS):
                return await finished
        finally:
            self._pending.discard(finished)

    def _closed(self, _channel: Channel, reason: Exception) -> None:
        if not self._pending:  # a refused publish has no waiting call to raise the error
            log_if_refused(reason)
        for future in self._pending:
            if not future.done():
                future.set_exception(reason)


def _settle(future: asyncio.Future[Any], value: Any) -> None:
    if not future.done():
        future.set_result(value)


async def open_channel(connection: AsyncioConnection) -> AsyncChannel:
    """Open a channel on the connection. Raises TimeoutError, AMQPError."""
    opened: asyncio.Future[Channel] = asyncio.get_running_loop().create_future()
    connection.channel(on_open_callback=lambda channel: _settle(opened, channel))
    async with asyncio.timeout(OPEN_SECONDS):
        return AsyncChannel(await opened)


__all__ = ["AMQPError", "AsyncChannel", "connect", "log_if_refused", "open_channel"]
