"""Compute what a change of rotations means for the people on an on-call tier."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Literal

from services.notify.on_call.rules.roster import (
    Line,
    Override,
    Roster,
    Shift,
    handovers,
    turns,
)

Kind = Literal[
    "shift_gained",
    "shift_lost",
    "all_shifts_lost",
    "shift_unstaffed",
    "override_mismatch",
    "swap_mismatch",
    "rotation_resumes",
]


@dataclass(frozen=True)
class Effect:
    """One consequence of a change. One that concerns no person has only a start."""

    kind: Kind
    starts_at: datetime
    ends_at: datetime | None = None
    person: str | None = None


def effects(
    before: Roster, after: Roster, line: Line, swaps: Sequence[Override], now: datetime
) -> list[Effect]:
    """Return a resumed rotation, each person's first changed shift, and mismatched overrides.

    `swaps` are the overrides that the tier's unanswered swaps would create.
    """
    fixed: dict[Kind, Sequence[Override]] = {
        "override_mismatch": before.overrides.get(line, ()),
        "swap_mismatch": swaps,
    }
    rotations = [*before.planned(line, now), *after.planned(line, now)]
    ends = (each.ends_at for periods in fixed.values() for each in periods)
    # Two repeating schedules that agree for the sum of their cycles agree for ever.
    cycle = max((each.days * len(each.people) for each in rotations), default=0)
    until = max([now, *ends, *(x.begins_at for x in rotations)]) + timedelta(days=2 * cycle + 8)
    resumed = [
        Effect("rotation_resumes", each.begins_at)
        for each in after.planned(line, now)
        if each in before.rotations.get(line, ()) and each not in before.planned(line, now)
    ]
    changed = _first_changes(*(plan.shifts(line, now, until) for plan in (before, after)))
    old, new = (turns(plan.rotations.get(line, ()), now, until) for plan in (before, after))
    moved = _starts(old) - _starts(new)
    reassigned = [each for each in handovers(old, new) if each.holder]
    mismatched = [
        Effect(kind, each.starts_at, each.ends_at, each.person)
        for kind, periods in fixed.items()
        for each in periods
        if moved & {each.starts_at, each.ends_at}
        or any(x.starts_at < each.ends_at and each.starts_at < x.ends_at for x in reassigned)
    ]
    return [*resumed, *changed, *mismatched]


def _first_changes(old: Sequence[Shift], new: Sequence[Shift]) -> Iterator[Effect]:
    """Yield each person's first gained or lost period, within one shift, and the first new gap."""
    sides: dict[Kind, set[datetime]] = {"shift_lost": _starts(old), "shift_gained": _starts(new)}
    first: dict[str | None, Effect] = {}
    for change in handovers(old, new):
        for kind, person in zip(sides, (change.holder, change.taker), strict=True):
            if person is None:
                continue
            known = first.setdefault(person, Effect(kind, change.starts_at, change.ends_at, person))
            continues = (known.kind, known.ends_at) == (kind, change.starts_at)
            if continues and change.starts_at not in sides[kind]:
                first[person] = replace(known, ends_at=change.ends_at)
        if change.taker is None:
            first.setdefault(None, Effect("shift_unstaffed", change.starts_at))
    for each in first.values():
        has_later = any(x.person == each.person and x.ends_at > each.starts_at for x in new)
        is_last = each.kind == "shift_lost" and not has_later
        yield replace(each, kind="all_shifts_lost") if is_last else each


def _starts(shifts: Sequence[Shift]) -> set[datetime]:
    return {each.starts_at for each in shifts}
