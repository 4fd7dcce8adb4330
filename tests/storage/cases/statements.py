"""Counting the SQL statements that an operation runs."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import event

from services.chassis.db.transaction import engine


@contextmanager
def counted() -> Iterator[list[str]]:
    """Yield a list that collects the executed SQL statements."""
    ran: list[str] = []

    def note(_c: object, _cursor: object, statement: str, *_rest: object) -> None:
        ran.append(statement)

    event.listen(engine(), "before_cursor_execute", note, insert=True)
    try:
        yield ran
    finally:
        event.remove(engine(), "before_cursor_execute", note)
