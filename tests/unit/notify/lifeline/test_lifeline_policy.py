"""When the lifeline (the fallback pager) calls the on-call phone about an emergency report."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from hypothesis import given
from hypothesis import strategies as st

from services.notify.delivery.rules.call_limits import MAX_SMS
from services.notify.lifeline.policy import (
    GRACE,
    GRACE_GATHERED,
    PAUSE_BETWEEN_TRIES,
    is_due,
)

REPORTED = datetime(2026, 2, 1, 3, 30, tzinfo=UTC)
LATE = REPORTED + GRACE
A_MOMENT = timedelta(milliseconds=1)


def test_notify_has_three_seconds() -> None:
    assert not is_due(REPORTED, 1, None, REPORTED)
    assert not is_due(REPORTED, 1, None, LATE - A_MOMENT)
    assert is_due(REPORTED, 1, None, LATE)


def test_batched_reports_have_a_longer_grace_period() -> None:
    gathered = len(MAX_SMS) + 1
    assert not is_due(REPORTED, gathered, None, REPORTED + GRACE_GATHERED - A_MOMENT)
    assert is_due(REPORTED, gathered, None, REPORTED + GRACE_GATHERED)


@given(st.integers(1, 50), st.integers(0, 10_000_000).map(lambda ms: timedelta(milliseconds=ms)))
def test_report_stays_due_until_a_call_is_accepted(source_count: int, since_try: timedelta) -> None:
    tried = REPORTED + GRACE_GATHERED
    due = is_due(REPORTED, source_count, tried, tried + since_try)
    assert due == (since_try >= PAUSE_BETWEEN_TRIES)


def test_clock_set_back_does_not_suppress_the_call() -> None:
    assert is_due(REPORTED, 1, None, REPORTED - timedelta(hours=1))
    assert is_due(REPORTED, 1, LATE + timedelta(hours=1), LATE)


def test_report_found_after_a_restart_is_due_immediately() -> None:
    assert is_due(REPORTED, 1, None, REPORTED + timedelta(days=2))


def test_failed_call_is_repeated_after_three_seconds() -> None:
    assert not is_due(REPORTED, 1, LATE, LATE + timedelta(seconds=2.9))
    assert is_due(REPORTED, 1, LATE, LATE + timedelta(seconds=3))
