"""The weekly paging drill follows Oslo time, including daylight saving changes."""

from __future__ import annotations

from datetime import datetime

import pytest

from services.chassis.clock import OSLO
from services.notify.incidents.rules.weekly_test import WeeklyTest


def oslo(text: str) -> datetime:
    """Parse an ISO time as Oslo local time."""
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
def test_latest_due_time_of_the_drill(now: str, due: str) -> None:
    assert WeeklyTest(weekday=2, hour=10).latest(oslo(now)) == oslo(due)
