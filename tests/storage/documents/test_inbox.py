"""What is done about one received event leaves the others as they are."""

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


def heard(event_id: str, **state: Any) -> None:
    """An event about Kari that is due at noon, unless the state says otherwise."""
    event = {"type": "person_changed.v1", "source": "identity", "aggregate": "kari", "sequence": 1}
    times = dict.fromkeys(("received_at", "next_attempt_at"), NOON)
    envelope = {"data": {"name": "Kari Nordmann"}}
    with begin(SYSTEM) as work:
        work.session.add(Inbox(event_id=event_id, envelope=envelope, **(event | times | state)))


def test_only_a_due_event_whose_last_attempt_said_nothing_has_crashed() -> None:
    heard("new")
    heard("handled", attempts=1, handled_at=NOON)
    heard("parked", attempts=1, parked_at=NOON)
    heard("failed", attempts=1, problem="ValueError")
    heard("spent", attempts=SPENT)
    heard("under way", attempts=1, next_attempt_at=LATER)
    with begin(SYSTEM) as work:
        assert [inbox.has_crashed(work.session, at) for at in (NOON, LATER)] == [False, True]


def test_only_an_event_whose_last_attempt_is_over_is_parked() -> None:
    heard("new")
    heard("handled", attempts=SPENT, handled_at=NOON)
    heard("under way", attempts=SPENT, next_attempt_at=LATER)
    heard("spent", attempts=SPENT)
    with begin(SYSTEM) as work:
        assert [inbox.park_spent(work.session, NOON) for _ in range(2)] == [1, 0]
        parked = select(Inbox.event_id).where(Inbox.parked_at.is_not(None))
        assert work.session.scalars(parked).all() == ["spent"]


def test_what_another_has_handled_is_neither_taken_again_nor_parked() -> None:
    heard("handled", attempts=SPENT, handled_at=NOON)
    heard("waiting", attempts=SPENT)
    with begin(SYSTEM) as work:
        assert inbox.lock_unhandled(work.session, "handled") is None
        assert not inbox.note_failure(work.session, "handled", "ValueError", NOON)


def test_of_somebody_erased_only_what_is_handled_is_emptied() -> None:
    heard("handled", handled_at=NOON)
    heard("waiting")
    heard("another's", handled_at=NOON, aggregate="ola")
    with begin(SYSTEM) as work:
        inbox.erase_payloads(work.session, "kari")
        rows = work.session.scalars(select(Inbox))
        assert [row.event_id for row in rows if not row.envelope["data"]] == ["handled"]
