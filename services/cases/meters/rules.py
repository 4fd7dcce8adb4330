"""A meter's state: billing's latest row, with the jobs and corrections since then on top."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import groupby
from typing import NamedTuple

from services.cases.contract.types.meters import MeterConflict, MeterFactKind
from services.chassis.norway.same_place import Place

BOOKED_WITHIN = timedelta(days=14)
"""How long billing may take to book a job, and how far its date of it may be from the case's."""


class Fact(NamedTuple):
    """What one source says about a meter. A fitting or removal has its day as `read_on`."""

    key: str
    number: str
    kind: MeterFactKind
    place: Place
    reading: float | None
    read_on: date | None
    removed_on: date | None
    recorded_on: date

    @property
    def is_job(self) -> bool:
        return self.kind in ("fitted", "removed")


class Meter(NamedTuple):
    """A meter's state."""

    key: str
    number: str
    place: Place
    removed_on: date | None = None
    reading: float | None = None
    read_on: date | None = None
    conflict: MeterConflict | None = None
    is_imported: bool = False
    """Whether the utility has listed it, and so the other meters at its place too."""


def derive(facts: Sequence[Fact]) -> Meter:
    """Return the state of one meter from its facts, which are in the order of their recording."""
    first, *rest = _timeline(facts) if len(facts) > 1 else facts
    meter = _after(Meter(first.key, first.number, first.place), first)
    unbooked = None if first.kind == "imported" else first
    for fact in rest:
        if fact.kind == "imported":
            meter = _after_row(meter, fact, unbooked)
            unbooked = unbooked if meter.conflict else None
            continue
        conflict = _disagreement(fact, meter)
        unbooked = fact if conflict or not meter.is_imported else None
        if not fact.is_job:
            meter = _after(meter, fact)._replace(conflict=None)
        elif not _can_follow(meter, fact):
            meter = meter._replace(conflict=conflict or meter.conflict)
        else:
            meter = _after(
                meter._replace(conflict=conflict) if conflict == "reading" else meter, fact
            )
    return meter


def _after_row(meter: Meter, row: Fact, unbooked: Fact | None) -> Meter:
    """Apply billing's row, and compare it with the last job or correction that is not booked."""
    after = _after(meter, row)
    conflict = _disagreement(unbooked, after) if unbooked else None
    is_reused = conflict == "place" and meter.removed_on and meter.conflict != "place"
    return after._replace(conflict=None if is_reused else conflict)


def _timeline(facts: Sequence[Fact]) -> Iterator[Fact]:
    """Yield the facts by date. A job follows the files that could not yet have booked it."""
    dated, corrected_on = [], date.max
    for position, fact in reversed(list(enumerate(facts))):
        corrected_on = fact.recorded_on if fact.kind == "corrected" else corrected_on
        day = min(fact.recorded_on + BOOKED_WITHIN, corrected_on) if fact.is_job else None
        dated.append((day or fact.recorded_on, position, fact))
    for _, group in groupby((each[-1] for each in sorted(dated)), lambda each: each.is_job):
        run = list(group)
        yield from _by_day_of_work(run) if run[0].is_job else run


def _by_day_of_work(jobs: list[Fact]) -> list[Fact]:
    """On one day, a removal precedes a fitting elsewhere, and follows a fitting there."""

    def order(job: Fact) -> tuple[date | None, int]:
        there = (x for x in jobs if x.read_on == job.read_on and x.place.may_be(job.place))
        return job.read_on, 1 if not job.removed_on else 2 * any(not x.removed_on for x in there)

    return sorted(jobs, key=order)


def _can_follow(meter: Meter, job: Fact) -> bool:
    """Return False if the meter has later news, or is elsewhere: the number may be mistyped."""
    is_outdated = any(
        x and job.read_on and x > job.read_on for x in (meter.read_on, meter.removed_on)
    )
    is_free = bool(meter.removed_on) and not job.removed_on
    return not is_outdated and (is_free or meter.place.may_be(job.place))


def _after(meter: Meter, fact: Fact) -> Meter:
    """Apply a fact. What it leaves out remains, unless it puts the meter at another place."""
    own, place, removed_on = meter.place, fact.place, fact.removed_on
    if own != place and own.may_be(place):
        if fact.kind == "corrected":  # it can remove a flat or a section
            place = (place if place.plot else own)._replace(address=place.address or own.address)
        else:
            place = own.completed_by(place) if fact.is_job else place.completed_by(own)
    if fact.kind == "removed":
        removed_on = meter.removed_on or removed_on
    reading = (fact.reading, fact.read_on) if _is_news(meter, fact) else meter[4:6]
    number = max(fact.number, meter.number, key=len)  # a spreadsheet drops leading zeros
    is_imported = meter.is_imported or not fact.is_job
    return Meter(meter.key, number, place, removed_on, *reading, meter.conflict, is_imported)


def _is_news(meter: Meter, fact: Fact) -> bool:
    """Return whether a fact has the latest reading. Billing also writes 0 for a missing one."""
    if fact.reading is None or fact.kind != "imported" or meter.reading is None:
        return fact.reading is not None
    is_older = fact.read_on and meter.read_on and fact.read_on < meter.read_on
    return bool(fact.reading) and not is_older


def _disagreement(stated: Fact, meter: Meter) -> MeterConflict | None:
    """Return how the meter differs from what a job or a correction states."""
    if not meter.place.may_be(stated.place):
        return "place"
    if not meter.removed_on:
        return "in_use" if stated.removed_on else None
    if not stated.removed_on:
        return "removed" if meter.removed_on < (stated.read_on or stated.recorded_on) else None
    if meter.reading is None or stated.reading is None or not meter.read_on:
        return None
    is_final = abs(meter.read_on - stated.removed_on) <= BOOKED_WITHIN
    is_final = is_final and meter.read_on >= meter.removed_on
    return "reading" if is_final and abs(meter.reading - stated.reading) >= 1 else None


def highest_plausible(meter: Meter, today: date) -> float:
    """Return the most that a meter should show: far above a home's use, and far below litres."""
    years = (today - meter.read_on).days / 365 if meter.read_on else 5
    return 2 * (meter.reading or 0) + 500 * (years + 1)
