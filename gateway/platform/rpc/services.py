"""The RPC client: one broker connection, one future per call, and a timeout on every call."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable
from functools import cache
from typing import Any, cast
from uuid import uuid4

import pika
from pika.adapters.asyncio_connection import AsyncioConnection
from pika.channel import Channel
from pydantic import BaseModel, ConfigDict

from gateway.platform.rpc.batching import Batcher
from gateway.platform.rpc.concurrency import ConcurrencyLimiter
from gateway.platform.rpc.connection import (
    AMQPError,
    AsyncChannel,
    connect,
    log_if_refused,
    open_channel,
)
from gateway.platform.rpc.failures import (
    CallTimedOut,
    ConnectionLost,
    RemoteRefusal,
    ServiceUnavailable,
)
from gateway.platform.rpc.presence import Presence
from gateway.platform.rpc.subscription import Subscription
from gateway.platform.rpc.watchdog import Watchdog
from services.chassis import clock, tracing
from services.chassis.logging import logger
from services.chassis.messages import Envelope, FieldError, Request

log = logger(__name__)
EXCHANGE = "nameko-rpc"
MAX_PENDING_CALLS = 2000


class Answer[Reply: BaseModel](BaseModel):
    """The envelope of an RPC response: a result or an error."""

    model_config = ConfigDict(hide_input_in_errors=True, defer_build=True)

    result: Reply | None
    error: dict[str, Any] | None


@cache
def _answer_type(reply_type: Any) -> type[Answer[Any]]:
    return Answer[reply_type]


class Services:
    """The gateway's client for the backend services. It reconnects to the broker automatically."""

    def __init__(self, uri: str) -> None:
        self._uri = uri
        self._waiting: dict[str, tuple[str, asyncio.Future[bytes]]] = {}
        self._calls: AsyncChannel | None = None
        self._connection: AsyncioConnection | None = None
        self._reply_to = ""
        self._closed = asyncio.Event()
        self._ready = asyncio.Event()
        self._subscription = Subscription()
        self._batcher = Batcher(self._exchange_with_retry)
        self._batcher_without_retry = Batcher(self._exchange)
        self._heavy: dict[str, ConcurrencyLimiter] = {}
        self._on_connect: list[Callable[[], None]] = []
        self._connecting: asyncio.Task[None] | None = None
        self._watchdog = Watchdog(self._canary)
        self.presence = Presence(self._canary)

    async def start(self) -> None:
        """Start connecting in the background, and wait up to 3 s for the first connection."""
        self._connecting = asyncio.create_task(self._maintain_connection())
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(3):
                await self._ready.wait()

    async def stop(self) -> None:
        """Close the connection; pending calls raise CallTimedOut."""
        if self._connecting:
            self._connecting.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._connecting
            self._connecting = None
        self._disconnected()
        if self._connection and not self._connection.is_closed:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(2):
                    await self._closed.wait()
            await asyncio.sleep(0)

    def events(self, on_event: Callable[[Envelope], None]) -> None:
        """Register a callback for all service events.

        Events published while disconnected are lost.
        """
        self._subscription.on_event.append(on_event)

    def on_connect(self, callback: Callable[[], None]) -> None:
        """Register a callback for each time that the broker connection is opened."""
        self._on_connect.append(callback)

    def peers(self, callback: Callable[[bytes], None]) -> None:
        """Register a callback for messages from other gateways."""
        self._subscription.on_peer.append(callback)

    def publish_to_peers(self, body: bytes) -> None:
        """Send a message to all other gateways. It is dropped if the broker is down."""
        if self._calls is not None and self._calls.is_open:
            self._subscription.publish_to_peers(self._calls, body)

    @property
    def connected(self) -> bool:
        """Whether the broker connection is open."""
        return self._calls is not None and self._calls.is_open

    async def call[Reply: BaseModel](
        self, request: Request[Reply], *, token: str = "", key: str = "", trace: str = ""
    ) -> Reply:
        """Send a request to its service and return the reply.

        Raises RemoteRefusal, ServiceUnavailable (nothing was sent) or CallTimedOut.
        """
        service = request.served_by()
        if request.heavy:
            limiter = self._heavy.setdefault(service, ConcurrencyLimiter(service))
            async with limiter.slot():
                return await self._request(request, token, key, trace)
        return await self._request(request, token, key, trace)

    async def _request[Reply: BaseModel](
        self, request: Request[Reply], token: str, key: str, trace: str
    ) -> Reply:
        service = request.served_by()
        with tracing.rpc_client(service, request.operation(), trace) as span:
            await self.presence.ensure(service)
            headers = {"x-token": token, "x-key": key, "x-trace": trace}
            if traceparent := tracing.traceparent():
                headers["traceparent"] = traceparent
            # A reply that contains a secret cannot be replayed.
            batcher = self._batcher_without_retry if request.secret_reply else self._batcher
            body = await batcher.send(request, headers)
            answer = _answer_type(request.reply_type()).model_validate_json(body)
            if answer.error is not None:
                span.refused(answer.error["code"], answer.error["kind"])
        if answer.error is not None:
            raise _refusal(answer.error)
        return cast("Reply", answer.result)

    async def _exchange_with_retry(
        self, service: str, operation: str, body: str, headers: dict[str, str], seconds: float
    ) -> bytes:
        """Send a call, and once more within its timeout if the broker connection is lost.

        The idempotency key makes that safe.
        """
        call, deadline = (service, operation, body, headers), clock.monotonic() + seconds
        try:
            return await self._exchange(*call, seconds)
        except ConnectionLost:
            if self._connecting is None:  # the client was stopped
                raise
        try:
            async with asyncio.timeout(deadline - clock.monotonic()):
                await self._ready.wait()
            return await self._exchange(*call, max(deadline - clock.monotonic(), 0))
        except TimeoutError, ServiceUnavailable:
            raise CallTimedOut(service) from None  # the first attempt may have taken effect

    async def _exchange(
        self, service: str, operation: str, body: str, headers: dict[str, str], seconds: float
    ) -> bytes:
        channel = self._calls
        if channel is None or not channel.is_open or len(self._waiting) >= MAX_PENDING_CALLS:
            raise ServiceUnavailable(service)
        correlation_id = uuid4().hex
        future: asyncio.Future[bytes] = asyncio.get_running_loop().create_future()
        self._waiting[correlation_id] = (service, future)
        try:
            channel.raw.basic_publish(
                EXCHANGE,
                f"{service}.{operation}",
                body.encode(),
                pika.BasicProperties(
                    content_type="application/json",
                    reply_to=self._reply_to,
                    correlation_id=correlation_id,
                    delivery_mode=1,
                    expiration=str(int(seconds * 1000)),
                    headers={**headers, "x-deadline": str(clock.now().timestamp() + seconds)},
                ),
            )
            self._watchdog.call_sent()
            async with asyncio.timeout(seconds):
                return await future
        except TimeoutError:
            self.presence.suspect(service)
            raise CallTimedOut(service) from None
        except AMQPError, OSError:
            raise ServiceUnavailable(service) from None
        finally:
            self._waiting.pop(correlation_id, None)

    async def _canary(self, service: str) -> bool:
        """Return whether the service answers a no-op call within a second."""
        try:
            await self._exchange(service, "canary", "{}", {}, 1.0)
        except CallTimedOut, ServiceUnavailable:
            return False
        return True

    async def _maintain_connection(self) -> None:
        pause = 0.2
        while True:
            lost = asyncio.Event()  # one per connection: a dropped one may report its close late
            try:
                await self._connect(lost)
                pause = 0.2
                await self._until_lost_or_silent(lost)
                log.warning("broker_lost")
            except (AMQPError, OSError, TimeoutError) as problem:
                if not log_if_refused(problem):
                    log.warning("broker_unreachable", problem=type(problem).__name__)
            self._disconnected()
            await asyncio.sleep(pause)
            pause = min(pause * 2, 2)

    async def _until_lost_or_silent(self, lost: asyncio.Event) -> None:
        watching = asyncio.create_task(self._watchdog.until_silent())
        watching.add_done_callback(lambda _: lost.set())
        try:
            await lost.wait()
        finally:
            watching.cancel()

    async def _connect(self, lost: asyncio.Event) -> None:
        closed = self._closed = asyncio.Event()

        def on_close() -> None:
            closed.set()
            lost.set()

        connection = await connect(self._uri, on_close)
        self._connection = connection
        calls = await open_channel(connection)
        name = f"reply.gateway.{uuid4().hex}"
        await calls.call("queue_declare", name, exclusive=True, auto_delete=True)
        await calls.call("queue_bind", name, EXCHANGE, name)
        await calls.call("basic_consume", name, self._on_reply, auto_ack=True)
        calls.on_close(lost.set)
        (await self._subscription.open(connection)).on_close(lost.set)
        self.presence.use(await open_channel(connection), connection)
        self._reply_to, self._calls = name, calls
        self._ready.set()
        log.info("broker_connected")
        for callback in self._on_connect:
            asyncio.get_running_loop().call_soon(callback)  # a failure must not end reconnecting

    def _disconnected(self) -> None:
        self._calls = None
        self._ready.clear()
        self.presence.reset()
        waiting, self._waiting = self._waiting, {}
        for service, future in waiting.values():
            if not future.done():
                future.set_exception(ConnectionLost(service))
        if self._connection and self._connection.is_open:
            self._connection.close()

    def _on_reply(self, _channel: Channel, _method: Any, properties: Any, body: bytes) -> None:
        """Resolve the pending call that a reply belongs to; drop replies that arrive too late."""
        self._watchdog.reply_received()
        _service, future = self._waiting.get(properties.correlation_id, ("", None))
        if future is not None and not future.done():
            future.set_result(body)


def _refusal(error: dict[str, Any]) -> RemoteRefusal:
    return RemoteRefusal(
        code=error["code"],
        kind=error["kind"],
        facts=error.get("facts") or {},
        errors=[FieldError.model_validate(item) for item in error.get("errors") or []],
        retry_after=error.get("retry_after"),
    )
