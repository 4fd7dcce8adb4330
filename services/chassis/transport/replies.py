"""Publishing of RPC replies over a dedicated broker connection."""

from __future__ import annotations

from typing import Any

from amqp.basic_message import Message
from eventlet.semaphore import Semaphore
from kombu.connection import Connection

from services.chassis.transport import topology


class Replies:
    """A reply publisher that workers share under a lock, which is faster than a connection pool.

    It does not use the consumer's connection, where broker flow control would also block
    acknowledgements.
    """

    def __init__(self, amqp_uri: str) -> None:
        self._connection = Connection(amqp_uri)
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

    def _publish(self, message: Message, to: str) -> None:
        try:
            if self._channel is None:
                self._channel = self._connection.ensure_connection(max_retries=0).channel()
            self._channel.basic_publish(message, topology.RPC_EXCHANGE, to)
        except BaseException:  # includes a worker killed mid-frame
            self._connection.collect()
            self._connection, self._channel = self._connection.clone(), None
            raise
