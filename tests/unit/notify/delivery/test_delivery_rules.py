"""Delivery retry policy: the next step for a due delivery."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.notify.delivery import lanes
from services.notify.delivery.providers import smtp, smtp_session, telephone
from services.notify.delivery.rules.delivery import (
    LEASE,
    MAX_ATTEMPTS,
    UNKNOWN_PAUSE,
    Due,
    Step,
    check_after_acceptance,
    next_step,
    pause_before_retry,
)

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)
LATER, EARLIER = NOW + timedelta(minutes=5), NOW - timedelta(seconds=1)

_dues = st.builds(
    Due,
    urgency=st.sampled_from(["code", "emergency", "ordinary", "bulk"]),
    channel=st.sampled_from(["sms", "email", "call"]),
    state=st.sampled_from(["waiting", "sending", "sent"]),
    attempts=st.integers(0, 20),
    expires_at=st.sampled_from([None, LATER, EARLIER]),
)


@pytest.mark.parametrize(
    ("due", "step"),
    [
        (Due("code", "sms", "waiting", 0, LATER), "send"),
        (Due("code", "sms", "waiting", 0, EARLIER), "expire"),
        (Due("code", "sms", "waiting", 5, LATER), "give_up"),
        (Due("code", "sms", "sending", 1, LATER), "give_up"),
        (Due("code", "email", "sending", 1, LATER), "give_up"),
        (Due("emergency", "call", "waiting", 0, None), "send"),
        (Due("emergency", "call", "sending", 1, None), "send"),
        (Due("emergency", "sms", "sent", 1, None), "send"),
        (Due("emergency", "sms", "sent", 12, None), "give_up"),
        (Due("ordinary", "sms", "sending", 1, LATER), "look_up"),
        (Due("ordinary", "sms", "sending", 1, EARLIER), "give_up"),
        (Due("ordinary", "sms", "sent", 1, LATER), "look_up"),
        (Due("ordinary", "email", "sending", 1, LATER), "send"),
        (Due("ordinary", "email", "waiting", 9, LATER), "give_up"),
    ],
)
def test_next_step_for_a_due_delivery(due: Due, step: Step) -> None:
    assert next_step(due, NOW) == step


@given(_dues)
def test_code_is_sent_only_if_no_earlier_attempt_can_have_arrived(due: Due) -> None:
    if due.urgency == "code" and next_step(due, NOW) == "send":
        assert due.state == "waiting"


@given(_dues)
def test_nothing_is_sent_after_expiry_or_the_attempt_limit(due: Due) -> None:
    if next_step(due, NOW) == "send":
        assert due.expires_at is None or due.expires_at > NOW
        assert due.attempts < MAX_ATTEMPTS[due.urgency]


@given(_dues)
def test_an_ordinary_text_is_never_repeated_blindly(due: Due) -> None:
    if due.urgency == "ordinary" and due.channel == "sms" and due.state != "waiting":
        assert next_step(due, NOW) in ("look_up", "give_up")


def test_ordinary_retry_backoff_schedule() -> None:
    pauses = [pause_before_retry("ordinary", n).total_seconds() for n in range(1, 7)]
    assert pauses == [25, 100, 400, 1600, 6400, 25600]


def test_a_code_is_tried_within_its_five_minutes() -> None:
    pauses = [pause_before_retry("code", n).total_seconds() for n in range(1, 5)]
    assert sum(pauses) < 60


def test_an_emergency_waits_seconds() -> None:
    assert pause_before_retry("emergency", 11) == timedelta(seconds=2)
    assert UNKNOWN_PAUSE["emergency"] == timedelta(seconds=15)


def test_only_channels_with_callbacks_are_checked_after_acceptance() -> None:
    assert check_after_acceptance("emergency", "call") == timedelta(seconds=15)
    assert check_after_acceptance("ordinary", "sms") == timedelta(minutes=10)
    assert check_after_acceptance("ordinary", "email") is None
    assert check_after_acceptance("code", "sms") is None


def test_a_lease_outlasts_every_wait_of_its_providers() -> None:
    providers = 2
    connect_and_read = 2 * providers * telephone.TIMEOUT_SECONDS
    assert LEASE["sms"].total_seconds() > connect_and_read
    assert LEASE["call"].total_seconds() > connect_and_read
    steps = 8
    assert LEASE["email"].total_seconds() > steps * smtp_session.TIMEOUT_SECONDS
    last_of_a_batch = lanes.MAX_BATCH_SECONDS + smtp.WAIT_SECONDS
    hangs_twice = 2 * smtp_session.TIMEOUT_SECONDS  # open connection, then a new one
    assert LEASE["email"].total_seconds() > last_of_a_batch + hangs_twice


@pytest.mark.parametrize("urgency", ["ordinary", "bulk"])
def test_a_message_is_tried_for_about_a_day(urgency) -> None:
    pauses = [pause_before_retry(urgency, n) for n in range(1, MAX_ATTEMPTS[urgency])]
    assert timedelta(hours=23) < sum(pauses, timedelta()) < timedelta(hours=25)
