"""Mutual exclusion between replicas, for background work that spans several transactions."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from services.chassis.db.transaction import plain_connection

_TRY_LOCK = "SELECT pg_try_advisory_lock(hashtextextended(%(name)s, 0))"
_UNLOCK = "SELECT pg_advisory_unlock(hashtextextended(%(name)s, 0))"


@contextmanager
def try_lock(name: str) -> Iterator[bool]:
    """Hold an advisory lock during the block; yield False at once if another worker has it.

    The lock ends with its database connection, for example in a failover. It therefore prevents
    duplicate work, but the work must still be safe to repeat.
    """
    with plain_connection() as connection:
        is_held = bool(connection.exec_driver_sql(_TRY_LOCK, {"name": name}).scalar_one())
        try:
            yield is_held
        finally:
            if is_held:
                connection.exec_driver_sql(_UNLOCK, {"name": name})
