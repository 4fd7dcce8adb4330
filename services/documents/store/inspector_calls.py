"""Waking the inspector process with PostgreSQL LISTEN/NOTIFY when a file or letter is queued.

Transactions that NOTIFY commit serially, so avoid it on the path that every submission takes.
"""

from __future__ import annotations

import select
import time
from collections.abc import Callable
from typing import Any, NoReturn

from sqlalchemy.exc import DBAPIError
from sqlalchemy.orm import Session

from services.chassis.db.transaction import engine

PAUSE_SECONDS = 1.0


def wake_inspector(session: Session) -> None:
    """Wake the inspector when the current transaction commits."""
    session.connection().exec_driver_sql("NOTIFY inspector")


def listen_for_wakeups(on_call: Callable[[], None]) -> NoReturn:
    """Invoke `on_call` on connecting and on each notification, reconnecting after database
    errors.
    """
    while True:
        try:
            _listen(on_call)
        except DBAPIError, engine().dialect.loaded_dbapi.Error:
            time.sleep(PAUSE_SECONDS)


def _listen(on_call: Callable[[], None]) -> NoReturn:
    lent = engine().raw_connection()
    connection: Any = lent.driver_connection
    lent.detach()  # a listening connection must not return to the pool
    try:
        connection.autocommit = True
        connection.cursor().execute("LISTEN inspector")
        while True:
            on_call()
            select.select([connection], [], [])
            connection.poll()
            connection.notifies.clear()
    finally:
        connection.close()
