"""At-least-once publishing of the outbox: an event is marked only after the broker confirms it.

The table is polled with a prepared statement, every 50 ms while there are events and then with
backoff. After about a second without events, the relay sleeps until a NOTIFY. No NOTIFY is sent
under load, because it was measured to halve the commit rate.
"""

from __future__ import annotations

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

from services.chassis import clock, faults
from services.chassis.logging import logger
from services.chassis.messages import events_exchange
from services.chassis.metrics import OUTBOX_PUBLISHED, OUTBOX_WAITING, RELAY_ACTIVE
from services.chassis.relay import SLEEP_LOCK
from services.chassis.settings import KEEPALIVES

log = logger(__name__)
BATCH = 100
MIN_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 0.05, 0.4
MAX_SLEEP_SECONDS = 5.0
"""Maximum sleep between polls: during an upgrade, the previous release may not send NOTIFY."""
HEARTBEAT_SECONDS = 1.0
"""How often a sleeping relay services the broker connection and checks for shutdown."""
STALE_SECONDS = 30

_PREPARE = """
PREPARE waiting AS
SELECT sequence, id, type, trace, jsonb_build_object('id', id, 'type', type, 'source', %(source)s,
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
            connect_args={
                "connect_timeout": 3,
                "application_name": f"{service}-relay",
                # If a crash loses the published mark, the event is simply published again.
                "options": "-c synchronous_commit=off",
                **KEEPALIVES,
            },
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
        pause = 0.2
        while not self._stopping.is_set():
            try:
                with self._engine.connect() as database:
                    if self._is_active(database):
                        self._relay(database)
                pause = 0.2
            except (AMQPError, DBAPIError, OSError) as problem:
                log.warning("relay_connection_lost", problem=type(problem).__name__)
                pause = min(pause * 2, 5)
            RELAY_ACTIVE.set(0)
            self._stopping.wait(pause)

    def _is_active(self, database: Connection) -> bool:
        lock = zlib.crc32(f"relay:{self._service}".encode())
        mine = bool(database.scalar(text("SELECT pg_try_advisory_lock(:n)"), {"n": lock}))
        self._round_at = clock.monotonic()
        return mine

    def _relay(self, database: Connection) -> None:
        parameters = pika.URLParameters(self._amqp_uri)
        parameters.heartbeat = 10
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
        for row in rows:
            self._publish(channel, row)
        if rows:
            faults.point("between-publish-and-mark")
            database.exec_driver_sql(_PUBLISHED, {"sequences": [row.sequence for row in rows]})
        return len(rows)

    def _publish(self, channel: BlockingChannel, row: Row[Any]) -> None:
        channel.basic_publish(
            self._exchange,
            row.type,
            row.envelope.encode(),
            pika.BasicProperties(
                content_type="application/json",
                delivery_mode=2,
                message_id=row.id,
                headers={"x-trace": row.trace},
            ),
            mandatory=True,
        )
        OUTBOX_PUBLISHED.labels(row.type).inc()
