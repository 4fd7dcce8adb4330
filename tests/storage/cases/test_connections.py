"""Database connections: liveness checks on checkout, and prepared statements."""

from __future__ import annotations

from itertools import count

import pytest
from sqlalchemy import create_engine, text, update
from sqlalchemy.exc import OperationalError

from services.cases.model import Case
from services.chassis.db import planned
from services.chassis.db import transaction as engines
from services.chassis.db.planned import run_planned
from services.chassis.db.transaction import begin
from services.chassis.db.work import once_per_read
from tests.storage.cases.driver import Driver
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
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(engines, "PING_AFTER_IDLE_SECONDS", 0)
    before = _backend()
    _end(before)
    assert _backend() != before


def test_connection_that_died_just_after_use_fails_once_and_resets_the_pool(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A ping on every checkout would catch this; instead the caller gets a retryable error."""
    monkeypatch.setattr(engines, "PING_AFTER_IDLE_SECONDS", 60)
    before = _backend()
    _end(before)
    with pytest.raises(OperationalError):
        _backend()
    assert _backend() != before


def test_prepared_sql_reports_a_lost_connection_like_other_statements(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(engines, "PING_AFTER_IDLE_SECONDS", 60)
    before = _backend()
    _end(before)
    with pytest.raises(OperationalError) as failure, begin(SYSTEM) as work:
        run_planned(work.session, "SELECT %(word)s::text", {"word": "confidential"})
    assert failure.value.connection_invalidated
    assert "confidential" not in str(failure.value)
    assert _backend() != before


def test_prepared_statements_of_one_round_trip_run_in_order(driver: Driver) -> None:
    both = "SELECT set_config('test.word', %(word)s, true);\nSELECT current_setting(%(name)s)"
    with begin(SYSTEM) as work:
        rows = run_planned(work.session, both, {"word": "100 %;\n'", "name": "test.word"})
    assert rows == [("100 %;\n'",)]


def test_frequent_queries_are_planned_once(driver: Driver) -> None:
    draft = driver.draft()
    for _ in range(3):
        driver.look(draft)
    with begin(SYSTEM) as work:
        query = "SELECT statement, generic_plans + custom_plans FROM pg_prepared_statements"
        runs = work.session.execute(text(query)).all()
    assert [count for statement, count in runs if 'FROM "case"' in statement and count >= 3]


def test_reading_opens_no_transaction_and_the_next_work_does(driver: Driver) -> None:
    started = text("SELECT transaction_timestamp()")
    with engines.read(SYSTEM, trace="") as work:
        assert work.session.scalar(started) != work.session.scalar(started)
        reader = work.session.scalar(BACKEND)
    with begin(SYSTEM) as work:
        assert work.session.scalar(started) == work.session.scalar(started)
        assert work.session.scalar(BACKEND) == reader


def test_reading_fails_rather_than_lose_an_audit_entry(driver: Driver) -> None:
    with (
        pytest.raises(RuntimeError, match="tried to write"),
        engines.read(SYSTEM, trace="") as work,
    ):
        work.record("viewed", chain="case:1", facts={})


def test_reading_on_a_dead_connection_fails_once(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(engines, "PING_AFTER_IDLE_SECONDS", 60)
    before = _backend()
    _end(before)
    with pytest.raises(OperationalError), engines.read(SYSTEM, trace="") as work:
        work.session.scalar(BACKEND)
    assert _backend() != before


def _prepared_updates() -> int:
    with begin(SYSTEM) as work:
        statements = work.session.scalars(text("SELECT statement FROM pg_prepared_statements"))
        return sum('UPDATE "case"' in statement for statement in statements)


@pytest.mark.parametrize(("limit", "prepared"), [(planned.MAX_PREPARED, 1), (0, 0)])
def test_flushed_case_is_prepared_up_to_a_limit(
    driver: Driver, monkeypatch: pytest.MonkeyPatch, limit: int, prepared: int
) -> None:
    draft = driver.draft()
    engines.engine().dispose()
    monkeypatch.setattr(planned, "MAX_PREPARED", limit)
    with begin(SYSTEM) as work:
        work.session.get_one(Case, draft.case_id).title = "Flushed"
        work.session.flush()
        work.session.execute(update(Case).where(Case.title == "Other").values(place=""))
    assert (driver.look(draft).title, _prepared_updates()) == ("Flushed", prepared)


def test_a_result_is_cached_only_within_a_reading_block(driver: Driver) -> None:
    calls = count(1)
    query = once_per_read(lambda _work: next(calls))
    with begin(SYSTEM) as work:
        seen = [query(work)]
        with work.reading():
            with work.reading():
                seen += [query(work)]
            seen += [query(work)]
        seen += [query(work), query(work)]
    assert seen == [1, 2, 2, 3, 4]
