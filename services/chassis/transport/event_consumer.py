"""Event consumers, which pass events to the handler in per-aggregate order and acknowledge them."""

from __future__ import annotations

from collections import deque
from itertools import islice
from math import inf
from typing import Any, NamedTuple

import eventlet
from eventlet.semaphore import Semaphore
from eventlet.timeout import Timeout
from kombu.entity import Queue
from nameko.extensions import SharedExtension

from services.chassis import clock, faults
from services.chassis.logging import logger
from services.chassis.messages import Envelope
from services.chassis.metrics import EVENTS_REJECTED
from services.chassis.settings import settings
from services.chassis.transport import topology
from services.chassis.transport.event_handler import (
    DatabaseUnavailable,
    EventHandler,
    is_database_up,
)
from services.chassis.transport.loops import SHUTDOWN_TIMEOUT_SECONDS
from services.chassis.transport.raw_consumer import RawQueueConsumer

log = logger(__name__)
MAX_PAUSE_SECONDS = 1.0
DISK_FULL = "53100"
OUTAGE_SECONDS = 10.0
"""After this long without a database, the consumer returns its events and stops consuming.

The broker requeues an event that is held for half an hour, and dead-letters it the 20th time.
"""
BURST_EVENTS = 8
GATHER_SECONDS = 0.25
"""While `BURST_EVENTS` or more arrive each second, an event waits this long for others."""


class Delivery(NamedTuple):
    envelope: Envelope
    message: Any

    @property
    def is_redelivered(self) -> bool:
        return bool(self.message.delivery_info["redelivered"])


class EventConsumer(SharedExtension):
    """The consumer of a service's main event queue.

    Events are handled concurrently, except that those of one aggregate are handled in order.
    Events that wait at the same time share a transaction.
    """

    queue_consumer = RawQueueConsumer()
    handler = EventHandler()
    prefetch = 32
    batch_size = 16
    drains = False

    def __init__(self) -> None:
        self.paused = False
        self._slots = Semaphore(settings().handlers)
        self._waiting: list[Delivery] = []
        self._in_progress: set[str] = set()
        self._arrivals: deque[float] = deque([-inf], maxlen=BURST_EVENTS)
        self._is_gathering = False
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
            while self._in_progress:
                eventlet.sleep(0.05)
        self.queue_consumer.unregister_provider(self)

    def handle_message(self, body: None, message: Any) -> None:
        """Acknowledge an event once it is handled or stored."""
        del body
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
        self._waiting.append(Delivery(envelope, message))
        self._arrivals.append(clock.monotonic())
        if self._is_gathering:
            return
        if self.batch_size > 1 and self._arrivals[-1] - self._arrivals[0] < 1:
            self._is_gathering = True
            eventlet.sleep(GATHER_SECONDS)
            self._is_gathering = False
        with self._slots:
            while batch := self._next_batch():
                self._handle(batch)

    def _next_batch(self) -> list[Delivery]:
        """Take waiting events. After `finish`, they return to the broker with the connection."""
        is_free = not self._finished and not self._is_gathering
        free = (
            x for x in self._waiting if is_free and x.envelope.aggregate not in self._in_progress
        )
        batch = list(islice(free, self.batch_size))
        taken = {id(each) for each in batch}
        self._waiting = [each for each in self._waiting if id(each) not in taken]
        return batch

    def _handle(self, batch: list[Delivery]) -> None:
        """Handle the events together, or else one by one."""
        aggregates = {each.envelope.aggregate for each in batch}
        self._in_progress |= aggregates
        try:
            is_fresh = not self.paused and not any(each.is_redelivered for each in batch)
            may_share = is_fresh and len(batch) > 1
            is_done = may_share and self.handler.take_all([each.envelope for each in batch])
            for each in batch:
                if is_done or self._take_with_retry(each):
                    faults.point("between-effect-and-ack")
                    self.queue_consumer.ack_message(each.message)
        finally:
            self._in_progress -= aggregates

    def _take_with_retry(self, delivery: Delivery) -> bool:
        """Retry while the database is down; return False if the broker has the event again."""
        message, pause, since = delivery.message, 0.2, clock.monotonic()
        while message.channel is not None and message.channel.connection:
            if self.paused and self.queue_consumer.has_paused(self):
                self.queue_consumer.requeue_message(message)
                break
            try:
                self.handler.take(delivery.envelope, redelivered=delivery.is_redelivered)
            except DatabaseUnavailable as outage:
                log.warning("event_waits_for_database", problem=type(outage.__cause__).__name__)
                if self._finished:
                    break
                if clock.monotonic() - since > OUTAGE_SECONDS and not self.paused:
                    self.paused = True
                    self.container.spawn_managed_thread(
                        lambda: self._resume_with_database(delivery)
                    )
                eventlet.sleep(pause)
                pause = min(pause * 2, MAX_PAUSE_SECONDS)
            else:
                return True
        return False

    def _resume_with_database(self, returned: Delivery) -> None:
        log.warning("consumer_paused", queue=self.queue.name)
        while not self._finished and not (is_database_up() and self._has_space_for(returned)):
            eventlet.sleep(MAX_PAUSE_SECONDS)
        self.paused = False

    def _has_space_for(self, returned: Delivery) -> bool:
        """Try the event itself, since a full disk still allows reads and some small writes.

        The inbox discards the broker's copy afterwards.
        """
        try:
            self.handler.take(returned.envelope, redelivered=returned.is_redelivered)
        except DatabaseUnavailable as outage:
            return getattr(getattr(outage.__cause__, "orig", None), "pgcode", "") != DISK_FULL
        return True


class ExpressConsumer(EventConsumer):
    """The consumer of time-critical events, such as login codes, links and ended sessions.

    Its separate queue is not delayed by a burst of case events.
    """

    batch_size = 1

    def queue_name(self) -> str:
        return topology.express_queue(self.container.service_name)
