"""Inbox event retries: leases, backoff and parking."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.chassis.db import inbox, parked_events
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Envelope
from services.chassis.settings import settings

SYSTEM = Actor.system("notify")


@pytest.fixture
def event(database: str) -> str:
    """The id of an event that has just arrived in the inbox."""
    with begin(SYSTEM) as work:
        envelope = Envelope(
            id="e1", type="case_received.v1", source="cases", utility="", aggregate="c1",
            sequence=1, at=work.now, actor={}, trace="", data={},
        )  # fmt: skip
        inbox.store(work.session, envelope, work.now)
    return "e1"


def claimed(seconds: float, *, crashed: bool) -> int | None:
    """Claim the event `seconds` from now; return the attempt number, or None if it is not due."""
    with begin(SYSTEM) as work:
        at = work.now + timedelta(seconds=seconds)
        found = inbox.claim_next(work.session, at, crashed=crashed)
        return found[1] if found else None


def test_leased_event_is_not_claimed_by_another_worker(
    event: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    impatient = settings().model_copy(update={"inbox_first_delay": 0.01})
    monkeypatch.setattr(inbox, "settings", lambda: impatient)
    assert claimed(0, crashed=False) == 1
    assert claimed(0.5, crashed=True) is None
    assert claimed(inbox.LEASE_SECONDS + 0.5, crashed=True) == 2


def test_failed_event_is_retried_with_backoff(event: str) -> None:
    first = settings().inbox_first_delay
    assert claimed(0, crashed=False) == 1
    with begin(SYSTEM) as work:
        assert not inbox.note_failure(work.session, event, "ValueError", work.now)
    assert claimed(first * 0.5, crashed=False) is None
    assert claimed(first * 2, crashed=False) == 2
    with begin(SYSTEM) as work:
        assert not inbox.note_failure(work.session, event, "ValueError", work.now)
    assert claimed(first * 3, crashed=False) is None
    assert claimed(first * 5, crashed=False) == 3


def test_event_that_always_crashes_the_process_is_parked(
    event: str,
) -> None:
    often, later = settings().inbox_attempts, 3600.0
    assert claimed(0, crashed=False) == 1
    attempts = [claimed(later * number, crashed=True) for number in range(1, often + 2)]
    assert attempts == [*range(2, often + 1), None, None]
    with begin(SYSTEM) as work:
        assert not inbox.has_crashed(work.session, work.now + timedelta(days=1))
        assert inbox.park_spent(work.session, work.now + timedelta(days=1)) == 1
        [parked] = parked_events.list_of(work.session, "fjordby").items
    assert (parked.attempts, parked.problem) == (often, "the process died while trying")
