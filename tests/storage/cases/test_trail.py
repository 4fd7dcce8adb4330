"""The audit log's hash chain, with several entries per transaction and with savepoints."""

from __future__ import annotations

from sqlalchemy import func, select

from services.chassis.db import audit
from services.chassis.db.tables import Audit
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import SYSTEM

CHAIN = "test:chain"


def _note(work: Work, tag: str) -> None:
    work.record(tag, chain=CHAIN, facts={})


def _length() -> int:
    with begin(SYSTEM) as work:
        assert audit.breaks(work.session, CHAIN) == []
        count = select(func.count()).select_from(Audit).where(Audit.chain == CHAIN)
        return work.session.execute(count).scalar_one()


def _partly_undone() -> None:
    with begin(SYSTEM) as work:
        with work.savepoint(undo=True):
            _note(work, "undone")
        _note(work, "kept")


def test_entries_chain_across_transactions(driver: Driver) -> None:
    for _ in range(2):
        with begin(SYSTEM) as work:
            _note(work, "first")
            _note(work, "second")
    assert _length() == 4


def test_entries_rolled_back_to_a_savepoint_are_not_chained(driver: Driver) -> None:
    _partly_undone()
    assert _length() == 1
    _partly_undone()
    assert _length() == 2
