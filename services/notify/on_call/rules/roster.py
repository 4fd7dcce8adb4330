"""Compute who is on call from rotations and overrides, in Oslo time.

At every instant, each tier has exactly one holder or an explicit gap.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from itertools import chain, combinations, pairwise
from typing import Literal

from services.chassis.clock import OSLO
from services.chassis.norway.calendar import at_local_time

Line = Literal["first", "second", "leader"]
"""The on-call tiers: first responder, backup (bakvakt) and duty leader."""
LINES: tuple[Line, ...] = ("first", "second", "leader")
Fault = Literal["nobody", "unreachable", "twice"]


@dataclass(frozen=True)
class Rotation:
    """People who take turns on a tier, from `begins_on` until its next rotation starts."""

    begins_on: date
    hand_over: time
    """The time of day at which shifts change, in Oslo time."""
    days: int
    """The length of a shift in days: 1 or 7."""
    people: tuple[str, ...]
    """Person ids in shift order; empty if the tier is unstaffed."""
    saved_at: datetime | None = None
    """The rotation gives no shifts before this time, if it is known."""
    removed_at: datetime | None = None
    """When the rotation was removed or replaced. Its earlier shifts remain."""

    @property
    def begins_at(self) -> datetime:
        """The start of the rotation's first shift."""
        return self.begins(0)

    def begins(self, turn: int) -> datetime:
        """Return the start of shift number `turn`, counted from 0."""
        return at_local_time(self.begins_on + timedelta(days=turn * self.days), self.hand_over)

    def turn_at(self, at: datetime) -> int:
        """Return the number of the shift in progress at `at`."""
        today = at.astimezone(OSLO).date()
        before_hand_over = at < at_local_time(today, self.hand_over)
        return ((today - self.begins_on).days - before_hand_over) // self.days

    def replaces(self, other: Rotation, now: datetime) -> bool:
        """Return whether saving this rotation ends `other`, which would otherwise hide it."""
        return self.begins_on == other.begins_on or self.begins_at < other.begins_at <= now


@dataclass(frozen=True)
class Override:
    """A temporary assignment of a tier that takes precedence over the rotation."""

    starts_at: datetime
    ends_at: datetime
    person: str


@dataclass(frozen=True)
class Shift:
    """A period on one tier and its holder; `person` is None for a gap."""

    starts_at: datetime
    ends_at: datetime
    person: str | None


@dataclass(frozen=True)
class GivenShift:
    """A shift that changes hands in a swap."""

    line: Line
    starts_at: datetime
    ends_at: datetime
    holder: str
    taker: str


@dataclass(frozen=True)
class Roster:
    """A utility's rotations and overrides by tier, with overrides in creation order."""

    rotations: Mapping[Line, Sequence[Rotation]] = field(default_factory=dict)
    overrides: Mapping[Line, Sequence[Override]] = field(default_factory=dict)

    @property
    def lines(self) -> list[Line]:
        """The tiers that have a rotation or an override."""
        return [line for line in LINES if self.rotations.get(line) or self.overrides.get(line)]

    def planned(self, line: Line, now: datetime) -> list[Rotation]:
        """Return the tier's running rotation and those that will follow it, in order."""
        saved = [each for each in self.rotations.get(line, ()) if each.removed_at is None]
        running = _running(saved, now)
        found = (each for each in saved if each is running or each.begins_at > now)
        return sorted(found, key=lambda each: each.begins_on)

    def shifts(self, line: Line, start: datetime, end: datetime) -> list[Shift]:
        """Return contiguous shifts, including gaps, for a tier and period.

        The newest override wins.
        """
        found = turns(self.rotations.get(line, ()), start, end)
        for override in self.overrides.get(line, ()):
            found = _taken_over(found, override)
        return found

    def holders(self, at: datetime) -> dict[Line, str]:
        """Return the person on call at `at`, by tier."""
        instant = at + timedelta(microseconds=1)
        now = {line: self.shifts(line, at, instant)[0].person for line in self.lines}
        return {line: person for line, person in now.items() if person}

    def phones(self, at: datetime, mobiles: Mapping[str, str]) -> dict[Line, str]:
        """Return the on-call mobile numbers at `at`, by tier, omitting holders without one."""
        held = self.holders(at)
        return {line: mobiles[person] for line, person in held.items() if person in mobiles}

    def holds(self, person: str, line: Line, start: datetime, end: datetime) -> bool:
        """Return whether the person holds the tier for the whole period."""
        return all(shift.person == person for shift in self.shifts(line, start, end))

    def double_booked_by(self, swap: Sequence[GivenShift]) -> list[str]:
        """Return the people who would hold two tiers at once after the swap."""
        overrides = {line: list(self.overrides.get(line, ())) for line in LINES}
        for each in swap:
            overrides[each.line].append(Override(each.starts_at, each.ends_at, each.taker))
        after = replace(self, overrides=overrides)
        return [
            each.taker
            for each in swap
            if any(
                shift.person == each.taker
                for line in LINES
                if line != each.line
                for shift in after.shifts(line, each.starts_at, each.ends_at)
            )
        ]


def _running(rotations: Iterable[Rotation], at: datetime) -> Rotation | None:
    """Return the last rotation to have started, of those that were saved at that time."""
    begun = (
        each
        for each in rotations
        if each.begins_at <= at and (each.saved_at or at) <= at
        if each.removed_at is None or at < each.removed_at
    )
    return max(begun, key=lambda each: each.begins_on, default=None)


def turns(rotations: Sequence[Rotation], start: datetime, end: datetime) -> list[Shift]:
    """Return the shifts that the rotations produce, clipped to the period."""
    changes = {at for x in rotations for at in (x.begins_at, x.saved_at, x.removed_at) if at}
    found: list[Shift] = []
    for since, until in pairwise([start, *sorted(x for x in changes if start < x < end), end]):
        rotation, at = _running(rotations, since), since
        while at < until:
            shift, is_hand_over = Shift(at, until, None), False
            if rotation and rotation.people:
                turn = rotation.turn_at(at)
                person = rotation.people[turn % len(rotation.people)]
                shift = Shift(at, min(rotation.begins(turn + 1), until), person)
                is_hand_over = at == rotation.begins(turn)
            if found and found[-1].person == shift.person and not is_hand_over:
                shift = replace(found.pop(), ends_at=shift.ends_at)
            found.append(shift)
            at = shift.ends_at
    return found


def _taken_over(shifts: list[Shift], override: Override) -> list[Shift]:
    start = max(override.starts_at, shifts[0].starts_at)
    end = min(override.ends_at, shifts[-1].ends_at)
    if start >= end:
        return shifts
    before = [replace(s, ends_at=min(s.ends_at, start)) for s in shifts if s.starts_at < start]
    after = [replace(s, starts_at=max(s.starts_at, end)) for s in shifts if s.ends_at > end]
    return [*before, Shift(start, end, override.person), *after]


def next_holder(shifts: Sequence[Shift]) -> Shift | None:
    """Return the first shift with another holder than the current one, or None."""
    return next((shift for shift in shifts if shift.person != shifts[0].person), None)


@dataclass(frozen=True)
class Handover:
    """A period whose holder differs between two rosters. None means unstaffed."""

    starts_at: datetime
    ends_at: datetime
    holder: str | None
    taker: str | None


def handovers(before: Sequence[Shift], after: Sequence[Shift]) -> list[Handover]:
    """Return the periods whose holder differs between two shift lists for the same tier."""
    return [
        Handover(start, end, one.person, other.person)
        for one in before
        for other in after
        if one.person != other.person
        if (start := max(one.starts_at, other.starts_at)) < (end := min(one.ends_at, other.ends_at))
    ]


@dataclass(frozen=True)
class Flaw:
    """A period in which the roster has a gap, an unreachable holder or a double booking."""

    fault: Fault
    """The kind of problem: unstaffed (`nobody`), `unreachable`, or two tiers at once (`twice`)."""
    line: Line
    starts_at: datetime
    ends_at: datetime
    person: str | None


def flaws(lines: Mapping[Line, Sequence[Shift]], reachable: Collection[str]) -> list[Flaw]:
    """Return gaps, unreachable holders and double bookings in time order.

    The same problem in consecutive shifts is merged into one.
    """
    found = [
        Flaw(
            "unreachable" if shift.person else "nobody",
            line,
            shift.starts_at,
            shift.ends_at,
            shift.person,
        )
        for line, shifts in lines.items()
        for shift in shifts
        if shift.person not in reachable
    ]
    for one, other in combinations(lines, 2):
        found += _double_bookings(other, lines[one], lines[other])
    joined: dict[tuple[Fault, Line, str | None], list[Flaw]] = {}
    for flaw in sorted(found, key=lambda flaw: flaw.starts_at):
        same = joined.setdefault((flaw.fault, flaw.line, flaw.person), [])
        if same and flaw.starts_at <= same[-1].ends_at:
            same[-1] = replace(same[-1], ends_at=max(same[-1].ends_at, flaw.ends_at))
        else:
            same.append(flaw)
    return sorted(chain(*joined.values()), key=lambda flaw: (flaw.starts_at, flaw.line))


def _double_bookings(line: Line, shifts: Iterable[Shift], others: Sequence[Shift]) -> list[Flaw]:
    return [
        Flaw("twice", line, start, end, shift.person)
        for shift in shifts
        for other in others
        if shift.person and shift.person == other.person
        if (start := max(shift.starts_at, other.starts_at))
        < (end := min(shift.ends_at, other.ends_at))
    ]
