"""An account's queue on a real RabbitMQ, and Fiks IO's login in front of it."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any, cast

import pika
import pika.frame

from deploy.sandbox.fiks.faults import Faults
from deploy.sandbox.loopback import ensure_loopback

PROTOCOL_HEADER_BYTES, FRAME_HEADER_BYTES = 8, 7


class AccountQueue:
    """`fiksio.konto.<id>` on the loopback broker at `url`, whose user may declare queues."""

    def __init__(self, url: str, account: str) -> None:
        self.parameters = pika.URLParameters(url)
        ensure_loopback(f"http://{self.parameters.host}")
        self.name = f"fiksio.konto.{account}"

    def declare(self) -> tuple[int, int]:
        """Create the queue if needed. Return its numbers of ready messages and of consumers."""
        with self._channel() as channel:
            state = channel.queue_declare(self.name, durable=True).method
        return state.message_count, state.consumer_count

    def publish(self, headers: Mapping[str, str], body: bytes) -> None:
        """Add a message, and wait for the broker's confirmation."""
        with self._channel() as channel:
            channel.confirm_delivery()
            channel.basic_publish("", self.name, body, pika.BasicProperties(headers=dict(headers)))

    def delete(self) -> None:
        """Delete the queue with its messages."""
        with self._channel() as channel:
            channel.queue_delete(self.name)

    @contextmanager
    def _channel(self) -> Iterator[Any]:
        with pika.BlockingConnection(self.parameters) as connection:
            yield connection.channel()


class LoginProxy:
    """Relays AMQP connections to the broker, and replaces a valid Fiks IO login with the broker's.

    RabbitMQ's own user database cannot check a password that contains a token. An invalid login is
    passed on unchanged, so the refusal is the broker's.
    """

    def __init__(
        self, queue: AccountQueue, is_valid: Callable[[str, str, str], bool], faults: Faults
    ) -> None:
        self._broker, self._is_valid, self._faults = queue.parameters, is_valid, faults
        self._clients: set[asyncio.StreamWriter] = set()
        self.logins = 0
        """The number of accepted logins."""

    async def serve(self, reader: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        """Relay one connection until either side closes it."""
        self._clients.add(client)
        try:
            with suppress(OSError, asyncio.IncompleteReadError):
                await self._relay(reader, client)
        finally:
            self._clients.discard(client)
            client.transport.abort()

    def disconnect(self) -> None:
        """Cut all connections."""
        for client in list(self._clients):
            client.transport.abort()

    async def _relay(self, reader: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        replies, broker = await asyncio.open_connection(self._broker.host, self._broker.port)
        downstream = asyncio.create_task(_copy(replies, client))
        try:
            broker.write(await reader.readexactly(PROTOCOL_HEADER_BYTES))
            header = await reader.readexactly(FRAME_HEADER_BYTES)
            start_ok = header + await reader.readexactly(int.from_bytes(header[3:]) + 1)
            if not self._faults.take("login"):
                broker.write(self._translated(start_ok))
                await _copy(reader, broker)
        finally:
            broker.close()
            await downstream

    def _translated(self, start_ok: bytes) -> bytes:
        frame: Any = pika.frame.decode_frame(start_ok)[1]
        _, user, secret = frame.method.response.decode().split("\0")
        password, _, token = secret.rpartition(" ")
        if not self._is_valid(user, password, token):
            return start_ok
        self.logins += 1
        own = cast(pika.PlainCredentials, self._broker.credentials)
        frame.method.response = f"\0{own.username}\0{own.password}"
        return bytes(frame.marshal())


async def _copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
    with suppress(OSError):
        while data := await source.read(64 * 1024):
            target.write(data)
            await target.drain()
    target.close()
