"""SMS quiet hours in Oslo time."""

from __future__ import annotations

from datetime import UTC, datetime, time, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.chassis.clock import OSLO
from services.chassis.norway.calendar import is_working_day
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.rules.daytime import Daytime

DAYTIME = Daytime(7, 21)
_NEW_YEAR = datetime(2026, 1, 1, tzinfo=UTC)
_MINUTES = st.integers(0, 2 * 365 * 24 * 60).map(lambda n: _NEW_YEAR + timedelta(minutes=n))


def oslo(month: int, day: int, hour: int, minute: int = 0) -> datetime:
    """Return an Oslo local time in 2026 as UTC."""
    return datetime(2026, month, day, hour, minute, tzinfo=OSLO).astimezone(UTC)


@pytest.mark.parametrize(
    ("at", "morning"),
    [
        (oslo(3, 2, 7), None),
        (oslo(3, 2, 20, 59), None),
        (oslo(3, 2, 21), oslo(3, 3, 7)),
        (oslo(3, 2, 0), oslo(3, 2, 7)),
        (oslo(3, 2, 6, 59), oslo(3, 2, 7)),
        (oslo(3, 28, 22), oslo(3, 29, 7)),  # summer time begins
        (oslo(10, 24, 22), oslo(10, 25, 7)),  # summer time ends
        (oslo(12, 31, 23), datetime(2027, 1, 1, 6, tzinfo=UTC)),
    ],
)
def test_night_sms_waits_for_the_morning(at: datetime, morning: datetime | None) -> None:
    assert DAYTIME.begins_after(at) == morning


@given(_MINUTES)
def test_nothing_waits_longer_than_a_night_and_the_morning_is_daytime(at: datetime) -> None:
    morning = DAYTIME.begins_after(at)
    if morning is not None:
        assert 0 < (morning - at).total_seconds() <= 11 * 3600
        assert DAYTIME.begins_after(morning) is None


def test_over_a_year_no_text_comes_in_quiet_hours_or_on_days_off() -> None:
    """For every quarter hour of 2026, an SMS is sent at once or when daytime next begins."""
    office = Daytime(8, 16, working_days_only=True)
    minute, over = oslo(1, 1, 0), datetime(2027, 1, 1, tzinfo=OSLO).astimezone(UTC)
    waiting_for = None
    days_off = 0
    while minute < over:
        wall = minute.astimezone(OSLO)
        is_open = is_working_day(wall.date()) and 8 <= wall.hour < 16
        goes_at = office.begins_after(minute)
        assert (goes_at is None) == is_open
        if is_open:
            assert waiting_for in {None, minute}, "it had been promised for this very minute"
            waiting_for = None
        else:
            waiting_for = waiting_for or goes_at
            assert goes_at == waiting_for
        days_off += wall.time() == time(12) and not is_open
        minute += timedelta(minutes=15)
    assert days_off == 112, "104 days of weekends, and 8 other public holidays"


@given(_MINUTES)
def test_from_midnight_to_midnight_is_always_daytime(at: datetime) -> None:
    assert Daytime(0, 24).begins_after(at) is None


def test_only_security_and_on_call_messages_are_sent_at_night() -> None:
    at_night = {key for key, kind in messages().items() if kind.at_night}
    assert at_night == {
        "mobile_enrolled",
        "notice_waits",
        "password_changed",
        "phone_release_asked",
        "phone_released",
        "public_notice_alert",  # held until morning before it is queued, unless it is urgent
        "report_received",
        "report_taken",
        "restore_check_notices",
        "restore_with_notices",
        "shift_rotation_changed",
        "shift_given",
        "shift_taken",
        "shift_unmanned",
    }
