"""A freeze from Friday 24 February until Monday 13 March 2023, announced in three articles."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from services.cases.contract.types.enums import FreezeState
from services.cases.domain.freezes import frozen_until, moved_due, state_at
from services.cases.domain.guard_context import FirmRestrictions
from services.cases.domain.guards import GUARDS
from services.chassis.clock import OSLO
from services.chassis.norway import end_of_day
from tests.unit.cases.domain.test_freezes import ENDS, MOMENT, STARTS, Planned
from tests.unit.cases.guard_contexts import NOW, open_context

FIRST_POST = datetime(2023, 1, 26, 9, tzinfo=OSLO)
SECOND_POST, THIRD_POST = (datetime(2023, 2, day, 9, tzinfo=OSLO) for day in (14, 21))
WINDOW = replace(Planned(), announced_at=FIRST_POST, blocks=["new_cases", "supplements"])


@pytest.mark.parametrize(
    ("at", "state"),
    [
        (FIRST_POST - MOMENT, "planned"),
        (FIRST_POST, "announced"),
        (SECOND_POST, "announced"),
        (THIRD_POST, "announced"),
        (STARTS - MOMENT, "announced"),
        (STARTS, "active"),
        (datetime(2023, 2, 27, tzinfo=OSLO), "active"),
        (datetime(2023, 3, 12, 23, 59, 59, tzinfo=OSLO), "active"),
        (ENDS - MOMENT, "active"),
        (ENDS, "ended"),
    ],
)
def test_state_is_consistent_at_every_announcement(at: datetime, state: FreezeState) -> None:
    assert state_at(WINDOW, at) == state
    assert set(frozen_until([WINDOW], at)) == (set(WINDOW.blocks) if state == "active" else set())


def test_weeks_nine_and_ten_are_frozen_with_the_weekend_before_them() -> None:
    days = [date(2023, 2, 13) + timedelta(days=number) for number in range(42)]
    frozen = [
        day.isocalendar()[1:]
        for day in days
        if frozen_until([WINDOW], datetime(day.year, day.month, day.day, 23, 59, tzinfo=OSLO))
    ]
    whole_weeks = [(week, weekday) for week in (9, 10) for weekday in range(1, 8)]
    assert frozen == [(8, 5), (8, 6), (8, 7), *whole_weeks]


@pytest.mark.parametrize(
    ("starts", "ends", "hours"),
    [(date(2023, 3, 24), date(2023, 3, 27), 71), (date(2023, 10, 27), date(2023, 10, 30), 73)],
)
def test_freeze_over_a_daylight_saving_change(starts: date, ends: date, hours: int) -> None:
    """Summer time begins on 26 March and ends on 29 October 2023."""
    opens, closes = (
        datetime(day.year, day.month, day.day, tzinfo=OSLO).astimezone(UTC)
        for day in (starts, ends)
    )
    window = replace(Planned(), starts_at=opens, ends_at=closes, announced_at=FIRST_POST)
    assert closes - opens == timedelta(hours=hours)
    for second in range(0, hours * 3600, 1800):
        assert state_at(window, opens + timedelta(seconds=second)) == "active"
    assert state_at(window, opens - MOMENT) == "announced"
    assert state_at(window, closes) == "ended"
    due = end_of_day(starts + timedelta(days=1))
    assert moved_due(due, [window]) == end_of_day(ends + timedelta(days=3))


def test_urgent_case_bypasses_every_freeze() -> None:
    now = open_context("decision", "draft", "firm")
    until = NOW + timedelta(days=1)
    restrictions = FirmRestrictions(frozen_until={"new_cases": until, "supplements": until})
    frozen = replace(now, restrictions=restrictions)
    for guard in ("new_cases_open", "supplements_open"):
        refusal = GUARDS[guard].refusal(frozen)
        assert refusal is not None
        assert refusal.code == "IntakeFrozen"
        assert GUARDS[guard].refusal(replace(frozen, urgent=True)) is None
