"""The gateway's subscription to service events and to messages from other gateways."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from pika.adapters.asyncio_connection import AsyncioConnection
from pika.channel import Channel

from gateway.platform.rpc.connection import AsyncChannel, open_channel
from services.chassis.logging import logger
from services.chassis.messages import Envelope, events_exchange
from services.chassis.messages.contracts import event_types_of
from services.chassis.metrics import EVENTS_REJECTED
from services.chassis.private_queue import PrivateQueue

log = logger(__name__)
SERVICES = ("identity", "cases", "documents", "notify")
PEERS_EXCHANGE = "gateway.peers"


class Subscription:
    """The gateway's own queue. Messages may be lost while the gateway is disconnected."""

    def __init__(self) -> None:
        self.on_event: list[Callable[[Envelope], None]] = []
        self.on_peer: list[Callable[[bytes], None]] = []
        self._queue = PrivateQueue("gateway.events")
        self._name = ""

    async def open(self, connection: AsyncioConnection) -> AsyncChannel:
        """Declare the queue and consume it on a new channel. Raises AMQPError, TimeoutError."""
        channel = await open_channel(connection)
        declaration = self._queue.declaration()
        self._name = declaration["queue"]
        await channel.call("queue_declare", **declaration)
        for service in SERVICES:
            await channel.call("queue_bind", self._name, events_exchange(service), "#")
        await channel.call("queue_bind", self._name, PEERS_EXCHANGE, "")
        await channel.call("basic_consume", self._name, self.on_message, auto_ack=True)
        return channel

    def publish_to_peers(self, channel: AsyncChannel, body: bytes) -> None:
        """Publish a message to all other gateways."""
        channel.raw.basic_publish(PEERS_EXCHANGE, self._name, body)

    def on_message(self, _channel: Channel, method: Any, _properties: Any, body: bytes) -> None:
        """Dispatch a message to its listeners. A failing listener does not affect the others."""
        if method.exchange == PEERS_EXCHANGE:
            if method.routing_key != self._name:
                self._pass_on(self.on_peer, body)
            return
        try:
            envelope = Envelope.received(body, method.exchange, method.routing_key)
        except ValueError:
            envelope = None
        if envelope is None or envelope.type not in event_types_of(envelope.source):
            EVENTS_REJECTED.labels("gateway").inc()
            log.warning("not_an_event", exchange=method.exchange, routing_key=method.routing_key)
            return
        self._pass_on(self.on_event, envelope)

    def _pass_on(self, listeners: list[Callable[[Any], None]], message: Any) -> None:
        for listener in listeners:
            try:
                listener(message)
            except Exception:
                log.exception("listener_failed")
