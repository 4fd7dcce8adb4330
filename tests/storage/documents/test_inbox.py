"""Inbox state changes affect only the intended events."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import select

from services.chassis.db import inbox
from services.chassis.db.tables import Inbox
from services.chassis.db.transaction import begin
from tests.storage.documents.stories import NOON, SYSTEM

pytestmark = pytest.mark.usefixtures("database")
SPENT = 99
LATER = NOON + timedelta(seconds=1)


def insert_event(event_id: str, **state: Any) -> None:
    """Insert an inbox event about Kari that is due at noon, unless `state` overrides that."""
    event = {"type": "person_changed.v1", "source": "identity", "aggregate": "kari", "sequence": 1}
    times = dict.fromkeys(("received_at", "next_attempt_at"), NOON)
    envelope = {"data": {"name": "Kari Nordmann"}}
    with begin(SYSTEM) as work:
        work.session.add(Inbox(event_id=event_id, envelope=envelope, **(event | times | state)))


def test_only_a_due_event_with_no_recorded_outcome_counts_as_crashed() -> None:
    insert_event("new")
    insert_event("handled", attempts=1, handled_at=NOON)
    insert_event("parked", attempts=1, parked_at=NOON)
    insert_event("failed", attempts=1, problem="ValueError")
    insert_event("spent", attempts=SPENT)
    insert_event("under way", attempts=1, next_attempt_at=LATER)
    with begin(SYSTEM) as work:
        assert [inbox.has_crashed(work.session, at) for at in (NOON, LATER)] == [False, True]


def test_event_is_parked_only_after_its_last_attempt_has_ended() -> None:
    insert_event("new")
    insert_event("handled", attempts=SPENT, handled_at=NOON)
    insert_event("under way", attempts=SPENT, next_attempt_at=LATER)
    insert_event("spent", attempts=SPENT)
    with begin(SYSTEM) as work:
        assert [inbox.park_spent(work.session, NOON) for _ in range(2)] == [1, 0]
        parked = select(Inbox.event_id).where(Inbox.parked_at.is_not(None))
        assert work.session.scalars(parked).all() == ["spent"]


def test_handled_event_is_neither_claimed_again_nor_parked() -> None:
    insert_event("handled", attempts=SPENT, handled_at=NOON)
    insert_event("waiting", attempts=SPENT)
    with begin(SYSTEM) as work:
        assert inbox.lock_unhandled(work.session, "handled") is None
        assert not inbox.note_failure(work.session, "handled", "ValueError", NOON)


def test_erasure_clears_only_the_persons_handled_events() -> None:
    insert_event("handled", handled_at=NOON)
    insert_event("waiting")
    insert_event("another's", handled_at=NOON, aggregate="ola")
    with begin(SYSTEM) as work:
        inbox.erase_payloads(work.session, "kari")
        rows = work.session.scalars(select(Inbox))
        assert [row.event_id for row in rows if not row.envelope["data"]] == ["handled"]
