"""Event consumers, which pass events to the handler in per-aggregate order and acknowledge them."""

from __future__ import annotations

import zlib
from typing import Any

import eventlet
from eventlet.semaphore import Semaphore
from eventlet.timeout import Timeout
from kombu.entity import Queue
from nameko.extensions import SharedExtension

from services.chassis import faults
from services.chassis.logging import logger
from services.chassis.messages import Envelope
from services.chassis.metrics import EVENTS_REJECTED
from services.chassis.settings import settings
from services.chassis.transport import topology
from services.chassis.transport.event_handler import DatabaseUnavailable, EventHandler
from services.chassis.transport.loops import SHUTDOWN_TIMEOUT_SECONDS
from services.chassis.transport.raw_consumer import RawQueueConsumer

log = logger(__name__)
MAX_PAUSE_SECONDS = 1.0


class EventConsumer(SharedExtension):
    """The consumer of a service's main event queue.

    Events are handled concurrently, except that those of one aggregate are handled in order.
    """

    queue_consumer = RawQueueConsumer()
    handler = EventHandler()
    prefetch = 32
    drains = False

    def __init__(self) -> None:
        self._lanes = [Semaphore(1) for _ in range(settings().handlers)]
        self._needed = False
        self._finished = False
        super().__init__()

    def queue_name(self) -> str:
        """Return the name of the queue to consume, which `declare.py` has already declared."""
        return topology.inbox_queue(self.container.service_name)

    def need(self) -> None:
        """Enable this consumer because a subscription uses its queue. Idempotent."""
        if not self._needed:
            self._needed = True
            self.queue = Queue(self.queue_name(), no_declare=True)
            self.queue_consumer.register_provider(self)

    def finish(self) -> None:
        """Wait for the events in progress and stop consuming; the rest are requeued. Idempotent."""
        if not self._needed or self._finished:
            return
        self._finished = True
        with Timeout(SHUTDOWN_TIMEOUT_SECONDS, False):
            for lane in self._lanes:
                lane.acquire()
        self.queue_consumer.unregister_provider(self)

    def handle_message(self, body: None, message: Any) -> None:
        """Acknowledge an event once it is handled or stored, waiting while the database is down."""
        del body
        if self._finished:
            return  # the broker redelivers it when this connection closes
        origin = {name: message.delivery_info[name] for name in ("exchange", "routing_key")}
        try:
            envelope = Envelope.received(message.body, **origin)
        except ValueError:
            envelope = None
        if envelope is None or not self.handler.is_from_its_publisher(envelope):
            EVENTS_REJECTED.labels(self.queue.name).inc()
            log.warning("not_an_event", **origin)
            self.queue_consumer.reject_message(message)
            return
        with self._lanes[zlib.crc32(envelope.aggregate.encode()) % len(self._lanes)]:
            if self._take_with_retry(envelope, message):
                faults.point("between-effect-and-ack")
                self.queue_consumer.ack_message(message)

    def _take_with_retry(self, envelope: Envelope, message: Any) -> bool:
        """Retry while the database is down; return False if the broker channel closes."""
        pause = 0.2
        while message.channel is not None and message.channel.connection:
            try:
                self.handler.take(envelope, redelivered=message.delivery_info["redelivered"])
            except DatabaseUnavailable as outage:
                log.warning("event_waits_for_database", problem=type(outage.__cause__).__name__)
                eventlet.sleep(pause)
                pause = min(pause * 2, MAX_PAUSE_SECONDS)
            else:
                return True
        return False


class ExpressConsumer(EventConsumer):
    """The consumer of time-critical events, such as login codes, links and ended sessions.

    Its separate queue is not delayed by a burst of case events.
    """

    def queue_name(self) -> str:
        return topology.express_queue(self.container.service_name)
