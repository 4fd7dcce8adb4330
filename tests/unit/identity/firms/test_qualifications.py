"""Qualification validity and the reminder schedule."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from services.identity.firms.rules import is_valid, reminder_due

END = date(2026, 6, 30)


@pytest.mark.parametrize(
    ("left", "reminded", "due"),
    [
        (61, None, None),
        (60, None, 60),
        (59, 60, None),
        (15, 60, None),
        (14, 60, 14),
        (13, 14, None),
        (10, None, 14),
        (0, None, 14),
        (-1, None, None),
    ],
)
def test_each_reminder_is_due_once_and_the_earlier_is_not_sent_late(
    left: int, reminded: int | None, due: int | None
) -> None:
    assert reminder_due(END, reminded, END - timedelta(days=left)) == due


def test_qualification_is_valid_on_its_last_day() -> None:
    assert is_valid("verified", END, END)
    assert not is_valid("verified", END, END + timedelta(days=1))
    assert is_valid("verified", None, END)
    assert not is_valid("waiting", None, END)
