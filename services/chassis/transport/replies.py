"""Replies to calls, sent over one connection that is used for nothing else."""

from __future__ import annotations

from typing import Any

from amqp.basic_message import Message
from eventlet.semaphore import Semaphore
from kombu.connection import Connection

from services.chassis.transport import topology


class Replies:
    """Workers take turns: to write a reply takes less time than to borrow a connection for it.

    The consumer's connection is not used, as a broker that holds publishers back would then hold
    back its acknowledgements too.
    """

    def __init__(self, amqp_uri: str) -> None:
        self._connection = Connection(amqp_uri)
        self._channel: Any = None
        self._turn = Semaphore()

    def send(self, reply: str, *, to: str, correlation_id: str) -> None:
        """Send that JSON, over a new connection when the last one turns out to be lost.

        Raises what the second try fails with.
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
        except BaseException:  # also a worker that is killed halfway through its frames
            self._connection.collect()
            self._connection, self._channel = self._connection.clone(), None
            raise
