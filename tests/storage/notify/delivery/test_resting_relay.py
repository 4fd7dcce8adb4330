"""The outbox relay: a new event wakes it, and it does not sleep during an event's commit."""

from __future__ import annotations

import threading
import zlib
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from prometheus_client import REGISTRY
from sqlalchemy import create_engine, text

from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.metrics import OUTBOX_WAITING
from services.chassis.relay.relay import Relay
from services.notify.contract.events.incidents import IncidentReported
from tests.storage.notify.driver import SYSTEM, UTILITY
from tests.support.waiting import until

RESTS = text(
    "SELECT count(*) FROM pg_locks JOIN pg_database ON pg_database.oid = database"
    " WHERE datname = current_database() AND locktype = 'advisory' AND mode = 'ExclusiveLock'"
)


class Broker:
    """A fake broker connection and channel that accepts every message."""

    def basic_publish(self, *message: Any, **how: Any) -> None:
        """Accept and discard the message."""

    def process_data_events(self, time_limit: float) -> None:
        """Do nothing; the fake has no incoming events."""


def emit(work: Work, reference: str) -> None:
    work.emit(IncidentReported(reference=reference, severity=1), utility=UTILITY)


def test_committing_an_event_wakes_the_relay(database: str) -> None:
    relay, broker = Relay("notify", database, "", threading.Event()), Broker()
    server = create_engine(database, isolation_level="AUTOCOMMIT")
    with server.connect() as own, server.connect() as other, ThreadPoolExecutor(1) as thread:
        relay.prepare(own)
        resting = thread.submit(relay.rest, own, broker, broker)
        until(lambda: other.scalar(RESTS), what="rest")
        with begin(SYSTEM) as work:
            emit(work, "A-1")
        assert resting.result(timeout=10) == 1
        assert other.scalar(RESTS) == 0
    server.dispose()


def test_relay_does_not_sleep_while_an_event_is_being_committed(database: str) -> None:
    relay, broker = Relay("notify", database, "", threading.Event()), Broker()
    server = create_engine(database, isolation_level="AUTOCOMMIT")
    with server.connect() as own:
        relay.prepare(own)
        with begin(SYSTEM) as work:
            emit(work, "A-2")
            work.pending.write(work.session)
            assert relay.rest(own, broker, broker) == 0
        assert relay.publish_waiting(own, broker) == 1
    server.dispose()


def test_standby_relay_reports_no_backlog(database: str) -> None:
    stopping = threading.Event()
    server = create_engine(database, isolation_level="AUTOCOMMIT")
    with server.connect() as active, ThreadPoolExecutor(1) as thread:
        active.execute(text("SELECT pg_advisory_lock(:n)"), {"n": zlib.crc32(b"relay:notify")})
        OUTBOX_WAITING.set(100)  # from when this relay was the active one
        thread.submit(Relay("notify", database, "", stopping).run)
        try:
            until(lambda: REGISTRY.get_sample_value("outbox_waiting") == 0, what="the reset")
        finally:
            stopping.set()
    server.dispose()
