"""A consistent snapshot across the four databases, although each service commits separately.

Every event starts as a row in its publisher's outbox. The snapshots are taken while all outboxes
are locked against writes, so no snapshot contains an event that its publisher's snapshot lacks.
Events in flight are still in an outbox and are republished after a restore.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from psycopg2.errors import LockNotAvailable

from deploy.postgres.roles import DATABASES
from deploy.postgres.server import Connection, Server, rows

TRIES = 10
_LOCK_OUTBOX = "SET LOCAL lock_timeout = '1s'; LOCK TABLE outbox IN SHARE MODE"
"""Locks an outbox. The timeout is short because blocked writers give up after four seconds."""


@contextmanager
def consistent_snapshot(server: Server) -> Iterator[dict[str, Connection]]:
    """Yield a connection to each database, with mutually consistent snapshots.

    Raises LockNotAvailable if a long transaction blocks every attempt to lock an outbox.
    """
    with ExitStack() as readers:
        for tries_left in reversed(range(TRIES)):
            try:
                seen = _open_snapshots(server, readers)
                break
            except LockNotAvailable:
                if not tries_left:
                    raise
                time.sleep(1)
        yield seen


def _open_snapshots(server: Server, readers: ExitStack) -> dict[str, Connection]:
    with ExitStack() as holders:
        for database in DATABASES:
            holder = holders.enter_context(server.connected(database))
            holder.cursor().execute(_LOCK_OUTBOX)
        return {database: open_snapshot(server, readers, database) for database in DATABASES}


def open_snapshot(server: Server, readers: ExitStack, database: str) -> Connection:
    """Return a read-only connection that is pinned to the database's current snapshot."""
    connection = readers.enter_context(server.connected(database))
    connection.set_session(isolation_level="REPEATABLE READ", readonly=True)
    rows(connection, "SELECT 1")  # the first query fixes the snapshot
    return connection
