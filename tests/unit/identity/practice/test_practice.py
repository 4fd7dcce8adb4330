"""A practice session ends at 03:00 Norwegian time."""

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
def test_last_cutoff_is_the_latest_3_am(now: str, ended: str) -> None:
    assert last_cutoff(datetime.fromisoformat(now)) == datetime.fromisoformat(ended)
