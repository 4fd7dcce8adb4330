"""The weekly test rings by Oslo's clocks, also over their changes."""

from __future__ import annotations

from datetime import datetime

import pytest

from services.chassis.clock import OSLO
from services.notify.domain.weekly_test import WeeklyTest


def oslo(text: str) -> datetime:
    """An instant by Oslo's clocks."""
    return datetime.fromisoformat(text).replace(tzinfo=OSLO)


@pytest.mark.parametrize(
    ("now", "due"),
    [
        ("2026-03-24T10:00", "2026-03-24T10:00"),
        ("2026-03-24T09:59", "2026-03-17T10:00"),
        ("2026-03-31T10:00", "2026-03-31T10:00"),
        ("2026-04-06T23:00", "2026-03-31T10:00"),
    ],
)
def test_it_was_due_at_the_latest_such_hour(now: str, due: str) -> None:
    assert WeeklyTest(weekday=2, hour=10).latest(oslo(now)) == oslo(due)
