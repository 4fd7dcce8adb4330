"""Publishing of RPC replies over a dedicated broker connection."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import eventlet
from amqp.basic_message import Message
from eventlet.semaphore import Semaphore
from kombu.connection import Connection

from services.chassis.connections import HEARTBEAT_SECONDS
from services.chassis.transport import topology
from services.chassis.transport.raw_consumer import TRANSPORT_OPTIONS


class Replies:
    """A reply publisher that workers share under a lock, which is faster than a connection pool.

    It does not use the consumer's connection, where broker flow control would also block
    acknowledgements.
    """

    def __init__(self, amqp_uri: str) -> None:
        self._connection = Connection(
            amqp_uri, heartbeat=HEARTBEAT_SECONDS, transport_options=TRANSPORT_OPTIONS
        )
        self._channel: Any = None
        self._turn = Semaphore()

    def send(self, reply: str, *, to: str, correlation_id: str) -> None:
        """Publish a JSON reply, retrying once on a new connection.

        Raises the second attempt's error.
        """
        message = Message(
            reply.encode(),
            correlation_id=correlation_id,
            content_type="application/json",
            delivery_mode=1,
        )
        with self._turn:
            try:
                self._publish(message, to)
            except Exception:
                self._publish(message, to)

    def close(self) -> None:
        """Close the connection with a handshake, so that the broker routes the last replies."""
        with self._turn:
            with suppress(Exception), eventlet.Timeout(2, False):
                if self._channel is not None:
                    self._watcher.kill()
                    self._channel.close()
                    self._connection.release()
            self._discard(self._connection)

    def _publish(self, message: Message, to: str) -> None:
        connection = self._connection
        try:
            if self._channel is None:
                self._channel = connection.ensure_connection(max_retries=0).channel()
                self._watcher = eventlet.spawn(self._watch, connection)
            self._channel.basic_publish(message, topology.RPC_EXCHANGE, to)
        except BaseException:  # includes a worker killed mid-frame
            self._discard(connection)
            raise

    def _watch(self, connection: Connection) -> None:
        """Exchange heartbeats, and discard the connection as soon as it is closed or silent.

        Replies are not confirmed, so one that is written to a dead connection is lost without an
        error.
        """
        driver = connection.connection
        with suppress(Exception):
            while connection is self._connection:
                with suppress(TimeoutError):
                    driver.drain_events(timeout=1)
                with self._turn:
                    driver.heartbeat_tick()
        self._discard(connection)

    def _discard(self, connection: Connection) -> None:
        if connection is self._connection:
            self._connection, self._channel = connection.clone(), None
            with suppress(Exception):
                connection.collect()
