"""Database connections: liveness checks on checkout, and prepared statements."""

from __future__ import annotations

import pytest
from sqlalchemy import create_engine, text
from sqlalchemy.exc import OperationalError

from services.chassis.db import transaction as engines
from services.chassis.db.transaction import begin
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import SYSTEM

BACKEND = text("SELECT pg_backend_pid()")


def _backend() -> int:
    with begin(SYSTEM) as work:
        return int(work.session.execute(BACKEND).scalar_one())


def _end(pid: int) -> None:
    """Terminate the backend, as a database restart does."""
    ending = create_engine(engines.engine().url)
    with ending.begin() as connection:
        connection.execute(text("SELECT pg_terminate_backend(:pid)"), {"pid": pid})
    ending.dispose()


def test_connection_that_died_while_idle_is_replaced(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(engines, "PING_AFTER_IDLE_SECONDS", 0)
    before = _backend()
    _end(before)
    assert _backend() != before


def test_connection_that_died_just_after_use_fails_once_and_resets_the_pool(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A ping on every checkout would catch this; instead the caller gets a retryable error."""
    monkeypatch.setattr(engines, "PING_AFTER_IDLE_SECONDS", 60)
    before = _backend()
    _end(before)
    with pytest.raises(OperationalError):
        _backend()
    assert _backend() != before


def test_frequent_queries_are_planned_once(desk: Desk) -> None:
    draft = desk.draft()
    for _ in range(3):
        desk.look(draft)
    with begin(SYSTEM) as work:
        planned = "SELECT statement, generic_plans + custom_plans FROM pg_prepared_statements"
        runs = work.session.execute(text(planned)).all()
    assert [count for statement, count in runs if 'FROM "case"' in statement and count >= 3]
