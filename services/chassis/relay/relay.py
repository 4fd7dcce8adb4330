"""At-least-once publishing of the outbox: an event is marked only after the broker confirms it.

The table is polled with a prepared statement, every 50 ms while there are events and then with
backoff. After about a second without events, the relay sleeps until a NOTIFY. No NOTIFY is sent
under load, because it was measured to halve the commit rate.

Of several relays, the one that holds an advisory lock is active. If it loses the lock in the middle
of a batch, its successor publishes the same events in the same order. Both wait for each confirm,
so events can be repeated, but none arrives before its predecessor.
"""

from __future__ import annotations

import json
import select
import threading
import zlib
from typing import Any

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.exceptions import AMQPError
from sqlalchemy import Connection, Row, create_engine, text
from sqlalchemy.exc import DBAPIError
from sqlalchemy.pool import NullPool

from services.chassis import clock, faults, tracing
from services.chassis.connections import broker_parameters, database_arguments
from services.chassis.logging import logger
from services.chassis.messages import events_exchange
from services.chassis.metrics import OUTBOX_PUBLISHED, OUTBOX_WAITING, RELAY_ACTIVE
from services.chassis.relay import SLEEP_LOCK

log = logger(__name__)
BATCH = 100
MIN_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 0.05, 0.4
MAX_SLEEP_SECONDS = 5.0
"""Maximum sleep between polls: during an upgrade, the previous release may not send NOTIFY."""
HEARTBEAT_SECONDS = 1.0
"""How often a sleeping relay services the broker connection and checks for shutdown."""
STALE_SECONDS = 30
RECONNECT_SECONDS = 1.0
STANDBY_SECONDS = 0.5
"""How often a standby tries to take the lock."""
LEASE_SECONDS = 15
"""PostgreSQL ends a session that is idle for this long, which releases a hung relay's lock."""
MAX_BATCH_SECONDS = 5.0
"""A slow batch is cut short after this long, so that it is marked within the lease."""

_PREPARE = """
PREPARE waiting AS
SELECT sequence, id, type, trace, traceparent,
    jsonb_build_object('id', id, 'type', type, 'source', %(source)s,
    'utility', utility, 'aggregate', aggregate, 'sequence', sequence, 'at', at, 'actor', actor,
    'trace', trace, 'data', data)::text AS envelope
FROM outbox WHERE published_at IS NULL ORDER BY sequence LIMIT %(batch)s
"""
_WAITING = "EXECUTE waiting"
"""Fetches unpublished events, each already serialised as an `Envelope` by the database."""
_PUBLISHED = "UPDATE outbox SET published_at = now() WHERE sequence = ANY(%(sequences)s)"


class Relay:
    """The outbox relay of one service; it is active while it holds an advisory lock."""

    def __init__(
        self, service: str, database_url: str, amqp_uri: str, stopping: threading.Event
    ) -> None:
        self._service = service
        self._exchange = events_exchange(service)
        self._engine = create_engine(
            database_url,
            poolclass=NullPool,
            isolation_level="AUTOCOMMIT",  # an empty poll is one statement, not three
            hide_parameters=True,
            connect_args=database_arguments(
                f"{service}-relay",
                # If a crash loses the published mark, the event is simply published again.
                f"-c synchronous_commit=off -c idle_session_timeout={LEASE_SECONDS}s",
            ),
        )
        self._amqp_uri = amqp_uri
        self._stopping = stopping
        self._round_at = clock.monotonic()

    def ensure_healthy(self) -> None:
        """Raise TimeoutError if the relay loop has stalled; a standby counts as healthy."""
        if clock.monotonic() - self._round_at > STALE_SECONDS:
            raise TimeoutError("the relay loop has stalled")

    def run(self) -> None:
        """Relay events until stopped, reconnecting after any loss of the database or the broker."""
        while not self._stopping.is_set():
            try:
                with self._engine.connect() as database:
                    if self._wait_for_lock(database):
                        self._relay(database)
            except (AMQPError, DBAPIError, OSError) as problem:
                log.warning("relay_connection_lost", problem=type(problem).__name__)
            RELAY_ACTIVE.set(0)
            self._stopping.wait(RECONNECT_SECONDS)

    def _wait_for_lock(self, database: Connection) -> bool:
        """Wait as a standby until this relay has the lock; return False if it is stopped first."""
        lock = zlib.crc32(f"relay:{self._service}".encode())
        while True:
            mine = database.scalar(text("SELECT pg_try_advisory_lock(:n)"), {"n": lock})
            self._round_at = clock.monotonic()
            if mine:
                return True
            OUTBOX_WAITING.set(0)  # only the active relay reports the backlog
            if self._stopping.wait(STANDBY_SECONDS):
                return False

    def _relay(self, database: Connection) -> None:
        parameters = broker_parameters(self._amqp_uri)
        parameters.blocked_connection_timeout = 10
        with pika.BlockingConnection(parameters) as broker:
            channel = broker.channel()
            channel.confirm_delivery()
            self.prepare(database)
            RELAY_ACTIVE.set(1)
            log.info("relay_active", service=self._service)
            pause = MIN_PAUSE_SECONDS
            while not self._stopping.is_set():
                published = self.publish_waiting(database, channel)
                self._round_at = clock.monotonic()
                if not published and pause >= MAX_PAUSE_SECONDS:
                    published = self.rest(database, broker, channel)
                pause = MIN_PAUSE_SECONDS if published else min(pause * 2, MAX_PAUSE_SECONDS)
                broker.sleep(pause)

    def prepare(self, database: Connection) -> None:
        """Prepare the polling statement and start listening; call once per connection."""
        database.exec_driver_sql(_PREPARE, {"source": self._service, "batch": BATCH})
        database.exec_driver_sql("LISTEN outbox")

    def rest(
        self, database: Connection, broker: pika.BlockingConnection, channel: BlockingChannel
    ) -> int:
        """Sleep until notified or timed out, and return the number of events then published.

        A transaction that commits an event either takes the sleep lock in shared mode, which
        prevents the relay from sleeping, or finds it taken and sends a NOTIFY. No event is missed.
        """
        lock = {"n": SLEEP_LOCK}
        if not database.scalar(text("SELECT pg_try_advisory_lock(:n)"), lock):
            return 0
        connection: Any = database.connection.driver_connection
        connection.notifies.clear()
        published = self.publish_waiting(database, channel)
        until = clock.monotonic() + MAX_SLEEP_SECONDS
        while not (published or self._stopping.is_set() or clock.monotonic() > until):
            self._round_at = clock.monotonic()
            broker.process_data_events(time_limit=0)
            if connection.notifies or select.select([connection], [], [], HEARTBEAT_SECONDS)[0]:
                connection.notifies.clear()
                published = self.publish_waiting(database, channel)
        database.execute(text("SELECT pg_advisory_unlock(:n)"), lock)
        return published

    def publish_waiting(self, database: Connection, channel: BlockingChannel) -> int:
        """Publish one batch in order, mark it once the broker confirms, and return its size."""
        rows = database.exec_driver_sql(_WAITING).all()
        OUTBOX_WAITING.set(len(rows))
        until = clock.monotonic() + MAX_BATCH_SECONDS
        for count, row in enumerate(rows, start=1):
            with tracing.event_send(self._service, row.type, row.id, row.trace, row.traceparent):
                self._publish(channel, row)
            if clock.monotonic() > until:
                rows = rows[:count]
                break
        if rows:
            faults.point("between-publish-and-mark")
            database.exec_driver_sql(_PUBLISHED, {"sequences": [row.sequence for row in rows]})
        return len(rows)

    def _publish(self, channel: BlockingChannel, row: Row[Any]) -> None:
        channel.basic_publish(
            self._exchange,
            row.type,
            _with_context(row.envelope, tracing.traceparent() or row.traceparent).encode(),
            pika.BasicProperties(
                content_type="application/json",
                delivery_mode=2,
                message_id=row.id,
                headers={"x-trace": row.trace},
            ),
            mandatory=True,
        )
        OUTBOX_PUBLISHED.labels(row.type).inc()


def _with_context(envelope: str, traceparent: str | None) -> str:
    """Add `traceparent` to a serialised envelope without parsing it.

    It travels in the body, so that an inbox stores it with the event for retries.
    """
    if not traceparent:
        return envelope
    return f'{envelope.removesuffix("}")}, "traceparent": {json.dumps(traceparent)}}}'
