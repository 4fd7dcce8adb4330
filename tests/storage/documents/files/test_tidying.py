"""Retention: seven days for idempotency keys and 30 days for processed events."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import select, update

from services.chassis.db.tables import Idempotency, Inbox, Outbox
from services.chassis.db.tidying import tidy
from services.chassis.db.transaction import begin
from services.chassis.objects import ObjectStore
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import NOON, SYSTEM, consume, created, received


def left_after(days: float) -> list[int]:
    """Purge as of `days` from now, and count the remaining keys, inbox rows and outbox rows."""
    with begin(SYSTEM) as work:
        tidy(work.session, NOON + timedelta(days=days))
        tables = (Idempotency, Inbox, Outbox)
        return [len(work.session.scalars(select(table)).all()) for table in tables]


def test_each_table_is_purged_after_its_retention_period(store: ObjectStore) -> None:
    consume(utility(), created(), received())
    event = {"type": "case_created.v1", "source": "cases", "aggregate": "case-1", "sequence": 1}
    times = dict.fromkeys(("received_at", "next_attempt_at", "handled_at"), NOON)
    with begin(SYSTEM) as work:
        work.session.add(Idempotency(scope="kari:key", body="", reply={}, at=NOON))
        work.session.add(Inbox(event_id="e", envelope={}, **event, **times))
        work.session.execute(update(Outbox).values(published_at=NOON))

    assert [left_after(days) for days in (6.9, 7.1, 29.9, 30.1)] == [
        [1, 1, 1],
        [0, 1, 1],
        [0, 1, 1],
        [0, 0, 0],
    ]
