"""The on-call roster, checked against a reference model that evaluates a single instant."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, date, datetime, time, timedelta
from random import Random

import pytest

from services.chassis.clock import OSLO
from services.notify.on_call.rules.roster import (
    Override,
    Roster,
    Rotation,
    Shift,
    flaws,
    next_holder,
)
from tests.proofs import oslo_oracle as oslo

PLANS = 10_000
PEOPLE = ("ada", "birk", "cato", "dina", "eli")
WINTER, SUMMER = date(2026, 10, 25), date(2026, 3, 29)
"""Days on which the clocks change."""
A_MINUTE = timedelta(minutes=1)


def instant(day: date, wall: time) -> datetime:
    """Return the first instant with this Oslo local time; a skipped time uses the old offset."""
    shown = oslo.day_number(day.year, day.month, day.day) * oslo.DAY
    shown += wall.hour * oslo.HOUR + wall.minute * 60
    in_summer = shown - 2 * oslo.HOUR
    is_summer = oslo.offset(in_summer) == 2 * oslo.HOUR
    return oslo.instant_of(in_summer if is_summer else shown - oslo.HOUR)


def on_call_at(
    at: datetime, rotations: Sequence[Rotation], overrides: Sequence[Override]
) -> str | None:
    """Reference model: return the person of the latest covering override, else of the rotation."""
    for override in reversed(overrides):
        if override.starts_at <= at < override.ends_at:
            return override.person
    begun = [each for each in rotations if instant(each.begins_on, each.hand_over) <= at]
    if not begun:
        return None
    rotation = max(begun, key=lambda each: each.begins_on)
    waiting = list(rotation.people)
    day = rotation.begins_on + timedelta(days=rotation.days)
    while waiting and instant(day, rotation.hand_over) <= at:
        waiting.append(waiting.pop(0))
        day += timedelta(days=rotation.days)
    return waiting[0] if waiting else None


def random_rotations(random: Random, around: date) -> list[Rotation]:
    """Return up to three consecutive rotations, some with no people."""
    begins = random.sample(range(-25, 15), random.randint(0, 3))
    return [
        Rotation(
            around + timedelta(days=day),
            time(random.randrange(24), random.choice((0, 0, 30))),
            random.choice((1, 7)),
            tuple(random.sample(PEOPLE, random.choice((0, 1, 2, 3, 5)))),
        )
        for day in begins
    ]


def random_overrides(random: Random, start: datetime) -> list[Override]:
    """Return up to four overrides, which may overlap."""
    found = []
    for _ in range(random.randint(0, 4)):
        begins = start + timedelta(minutes=random.randrange(-5000, 20_000))
        ends = begins + timedelta(minutes=random.randrange(1, 12_000))
        found.append(Override(begins, ends, random.choice(PEOPLE)))
    return found


def random_swap(random: Random, roster: Roster, shifts: Sequence[Shift]) -> list[Override]:
    """Return the overrides that swap two random shifts."""
    one, other = random.choice(shifts), random.choice(shifts)
    if one.person is None or other.person is None or one is other:
        return []
    assert roster.holds(one.person, "first", one.starts_at, one.ends_at)
    return [
        Override(one.starts_at, one.ends_at, other.person),
        Override(other.starts_at, other.ends_at, one.person),
    ]


@pytest.mark.slow
def test_ten_thousand_random_rosters_match_the_reference_model() -> None:
    random = Random(112)
    for _ in range(PLANS):
        around = random.choice((WINTER, SUMMER, date(2026, 7, 1)))
        start = datetime(around.year, around.month, around.day, tzinfo=UTC) - timedelta(days=3)
        end = start + timedelta(days=12)
        rotations = random_rotations(random, around)
        overrides = random_overrides(random, start)
        plan = Roster({"first": rotations}, {"first": overrides})
        overrides += random_swap(random, plan, plan.shifts("first", start, end))
        shifts = plan.shifts("first", start, end)
        assert [shift.ends_at for shift in shifts] == [
            *(shift.starts_at for shift in shifts[1:]),
            end,
        ]
        shift = random.choice(shifts)
        for at in (shift.starts_at, shift.ends_at - A_MINUTE):
            expected = on_call_at(at, rotations, overrides)
            assert shift.person == expected, (at, rotations, overrides)
            assert plan.holders(at).get("first") == expected


def test_every_hour_of_seven_years_has_one_holder_or_a_gap() -> None:
    start, end = datetime(2024, 1, 1, tzinfo=UTC), datetime(2031, 1, 1, tzinfo=UTC)
    rotations = [
        Rotation(date(2024, 1, 3), time(8), 7, PEOPLE),
        Rotation(date(2027, 6, 1), time(2, 30), 1, PEOPLE[:2]),
        Rotation(date(2029, 5, 17), time(8), 7, ()),
        Rotation(date(2029, 5, 18), time(16), 7, PEOPLE),
    ]
    shifts = Roster({"first": rotations}).shifts("first", start, end)
    assert (shifts[0].starts_at, shifts[-1].ends_at) == (start, end)
    hours = (end - start) // timedelta(hours=1)
    held = [0] * hours
    for shift in shifts:
        first = -(-(shift.starts_at - start) // timedelta(hours=1))
        last = -(-(shift.ends_at - start) // timedelta(hours=1))
        for hour in range(first, last):
            held[hour] += 1
    assert held == [1] * hours
    gaps = [shift for shift in shifts if shift.person is None]
    assert [(gap.starts_at.astimezone(OSLO), gap.ends_at.astimezone(OSLO)) for gap in gaps] == [
        (start, datetime(2024, 1, 3, 8, tzinfo=OSLO)),
        (datetime(2029, 5, 17, 8, tzinfo=OSLO), datetime(2029, 5, 18, 16, tzinfo=OSLO)),
    ]
    weekly = [
        shift.starts_at.astimezone(OSLO) for shift in shifts[1:] if shift.starts_at.year < 2027
    ]
    assert {(at.isoweekday(), at.hour) for at in weekly} == {(3, 8)}


def at(day: int, hour: int = 8) -> datetime:
    """Return an Oslo local time in January 2026."""
    return datetime(2026, 1, day, hour, tzinfo=OSLO)


def test_gaps_people_out_of_reach_and_double_bookings_are_found() -> None:
    rotations = {
        "first": [Rotation(date(2026, 1, 5), time(8), 7, ("ada", "birk"))],
        "second": [Rotation(date(2026, 1, 7), time(8), 7, ("cato",))],
    }
    plan = Roster(rotations, {"second": [Override(at(8), at(9), "ada")]})
    lines = {line: plan.shifts(line, at(5), at(14)) for line in plan.lines}
    assert [
        (flaw.fault, flaw.line, flaw.starts_at, flaw.ends_at, flaw.person)
        for flaw in flaws(lines, {"ada", "cato"})
    ] == [
        ("nobody", "second", at(5), at(7), None),
        ("twice", "second", at(8), at(9), "ada"),
        ("unreachable", "first", at(12), at(14), "birk"),
    ]


def test_problem_spanning_consecutive_shifts_is_one_flaw() -> None:
    alone = {
        line: [Rotation(date(2026, 1, 5), time(8), 1, ("ada",))] for line in ("first", "second")
    }
    lines = {line: Roster(alone).shifts(line, at(5), at(28)) for line in alone}
    assert [
        (flaw.fault, flaw.line, flaw.starts_at, flaw.ends_at) for flaw in flaws(lines, {"ada"})
    ] == [("twice", "second", at(5), at(28))]


def test_unreachable_shifts_separated_by_a_colleagues_are_two_flaws() -> None:
    plan = Roster({"first": [Rotation(date(2026, 1, 5), time(8), 1, ("ada", "birk"))]})
    found = flaws({"first": plan.shifts("first", at(5), at(9))}, {"ada"})
    assert [(flaw.starts_at, flaw.ends_at) for flaw in found] == [(at(6), at(7)), (at(8), at(9))]


def test_next_holder_differs_from_the_current_one() -> None:
    alone = Roster({"leader": [Rotation(date(2026, 1, 5), time(8), 7, ("ada",))]})
    assert next_holder(alone.shifts("leader", at(6), at(28))) is None
    both = Roster({"first": [Rotation(date(2026, 1, 5), time(8), 1, ("ada", "ada", "birk"))]})
    following = next_holder(both.shifts("first", at(5), at(28)))
    assert following is not None
    assert (following.starts_at, following.person) == (at(7), "birk")
