"""The inspector's queue lengths and database health check."""

from __future__ import annotations

from typing import NamedTuple

from sqlalchemy import text

from services.chassis import clock
from services.chassis.db.transaction import engine, plain_connection
from services.documents.inspector.metrics import IN_QUARANTINE, LETTERS_WAITING

_COUNT = text(
    """
    SELECT * FROM
        (SELECT count(*), count(*) FILTER (WHERE leased_until <= :now)
         FROM document WHERE state = 'quarantined') AS files (waiting, due),
        (SELECT count(*), count(*) FILTER (WHERE leased_until <= :now)
         FROM letter_job WHERE done_at IS NULL) AS letters (waiting, due)
    """
)


class Due(NamedTuple):
    """The numbers of files and letters that are ready to be processed."""

    files: int
    letters: int


def count_waiting() -> Due:
    """Count due jobs and update the queue gauges. Polled often, so it uses no transaction."""
    with plain_connection() as connection:
        waiting = connection.execute(_COUNT, {"now": clock.now()}).one()
    files, due_files, letters, due_letters = waiting
    IN_QUARANTINE.set(files)
    LETTERS_WAITING.set(letters)
    return Due(due_files, due_letters)


def ensure_database() -> None:
    """Raise if the database is unreachable."""
    with engine().connect() as connection:
        connection.execute(text("SELECT 1"))
