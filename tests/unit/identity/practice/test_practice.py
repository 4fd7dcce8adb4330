"""A practice lasts until three at night, Norwegian time."""

from __future__ import annotations

from datetime import datetime

import pytest

from services.identity.practice.rules import last_cutoff


@pytest.mark.parametrize(
    ("now", "ended"),
    [
        ("2026-01-15T02:59+01:00", "2026-01-14T03:00+01:00"),
        ("2026-01-15T03:00+01:00", "2026-01-15T03:00+01:00"),
        ("2026-07-15T22:30+00:00", "2026-07-15T03:00+02:00"),
    ],
)
def test_practices_ended_last_when_it_was_last_three_at_night(now: str, ended: str) -> None:
    assert last_cutoff(datetime.fromisoformat(now)) == datetime.fromisoformat(ended)
