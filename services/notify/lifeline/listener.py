"""Consume events while the broker is up: urgent orders, notify's pages and the on-call list."""

from __future__ import annotations

import threading

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import AMQPError
from pika.spec import Basic

from services.cases.contract.events.orders import OrderPlaced
from services.chassis import clock
from services.chassis.connections import broker_parameters
from services.chassis.logging import logger
from services.chassis.messages import Envelope, is_practice
from services.chassis.messages.modules import unavailable_modules
from services.chassis.private_queue import PrivateQueue
from services.chassis.settings import settings
from services.notify.contract.events.incidents import (
    IncidentAcknowledged,
    IncidentResolved,
    PageAccepted,
    SourceResolved,
)
from services.notify.contract.events.on_call import OnCallChanged
from services.notify.incidents.order_reports import order_report
from services.notify.lifeline.metrics import BROKER, STAND_DOWNS
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.replicas import Replicas
from services.notify.lifeline.spool import Spool

log = logger(__name__)
QUEUE = "lifeline.standdown"
EXCHANGE = "lifeline.events"
"""A fanout exchange with the same events as `QUEUE`."""
LONGEST_PAUSE_SECONDS = 5.0


class Listener:
    """The lifeline's event consumer.

    Its durable queue retains events while every lifeline is down. Replicas share that queue, so
    each also runs a `LiveListener`.
    """

    _has_metrics = True

    def __init__(self, uri: str, spool: Spool, on_call: OnCallList) -> None:
        self._uri = uri
        self._spool = spool
        self._on_call = on_call

    def run(self, stopping: threading.Event) -> None:
        """Consume until `stopping` is set, reconnecting with back-off."""
        pause = 0.2
        while not stopping.is_set() and self._uri:
            try:
                self._listen(stopping)
                pause = 0.2
            except (AMQPError, OSError) as problem:
                log.warning("broker_unavailable", problem=type(problem).__name__)
            finally:
                self._set_connected(False)
            stopping.wait(pause)
            pause = min(pause * 2, LONGEST_PAUSE_SECONDS)

    def _listen(self, stopping: threading.Event) -> None:
        parameters = broker_parameters(self._uri)
        parameters.blocked_connection_timeout = 10
        with pika.BlockingConnection(parameters) as connection:
            channel = connection.channel()
            channel.basic_qos(prefetch_count=16)
            queue = self._queue(channel)
            self._set_connected(True)
            for method, _, body in channel.consume(queue, inactivity_timeout=0.5):
                if method is not None and body is not None:
                    self._handle(channel, method, body)
                if stopping.is_set():
                    channel.cancel()
                    return

    def _queue(self, channel: BlockingChannel) -> str:
        del channel
        return QUEUE

    def _set_connected(self, is_connected: bool) -> None:
        if self._has_metrics:
            BROKER.set(is_connected)

    def _handle(self, channel: BlockingChannel, method: Basic.Deliver, body: bytes) -> None:
        """Acknowledge an event once its effect is on disk.

        Reject an event that its publisher did not send.
        """
        tag = method.delivery_tag or 0
        try:
            self.take(Envelope.received(body, str(method.exchange), str(method.routing_key)))
        except ValueError:
            log.warning("not_an_event", exchange=method.exchange, routing_key=method.routing_key)
            channel.basic_reject(tag, requeue=False)
            return
        channel.basic_ack(tag)

    def take(self, envelope: Envelope) -> None:
        """Spool an urgent order, cancel pending calls or update the on-call list.

        Raises ValueError for another service's event.
        """
        if (envelope.source, envelope.type) == (OrderPlaced.publisher(), OrderPlaced.type_name()):
            self._spool_order(OrderPlaced.model_validate(envelope.data), envelope.utility)
            return
        if envelope.source != PageAccepted.publisher():
            raise ValueError("another service's event")
        if envelope.type == OnCallChanged.type_name():
            self._on_call.update(OnCallChanged.model_validate(envelope.data))
        elif references := _attended_to(envelope):
            self._spool.note_stood_down(references, clock.now())
            if self._has_metrics:
                STAND_DOWNS.inc()

    def _spool_order(self, event: OrderPlaced, utility: str) -> None:
        """Date the report now: an event that was late for the lifeline was late for notify too."""
        can_call = "duty_centre" not in unavailable_modules(settings().telephony)
        if event.order.urgent and event.has_duty_centre and can_call and not is_practice(utility):
            self._spool.add_order(order_report(event, utility, clock.now()))


class LiveListener(Listener):
    """Consumes a private copy of the events, so that no replica depends on another for them.

    Handling an event twice is harmless. What it misses while disconnected arrives by replication.
    """

    _has_metrics = False

    def __init__(self, uri: str, spool: Spool, on_call: OnCallList, replicas: Replicas) -> None:
        super().__init__(uri, spool, on_call)
        self._replicas = replicas
        self._private = PrivateQueue("lifeline.live")

    def run(self, stopping: threading.Event) -> None:
        """Consume until `stopping` is set. On a single host it never connects."""
        while not (self._replicas.exist or stopping.wait(0.5)):
            pass
        super().run(stopping)

    def _queue(self, channel: BlockingChannel) -> str:
        name = str(channel.queue_declare(**self._private.declaration()).method.queue)
        channel.queue_bind(name, EXCHANGE)
        return name


def _attended_to(envelope: Envelope) -> list[str]:
    """Return the references that the event marks as paged, acknowledged or closed."""
    if envelope.type == PageAccepted.type_name():
        event = PageAccepted.model_validate(envelope.data)
        return [event.reference, *event.also]
    for kind in (IncidentAcknowledged, IncidentResolved):
        if envelope.type == kind.type_name():
            return [kind.model_validate(envelope.data).reference]
    if envelope.type == SourceResolved.type_name():
        return SourceResolved.model_validate(envelope.data).closed
    return []
