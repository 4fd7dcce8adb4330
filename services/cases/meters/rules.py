"""A meter's state, as it follows from dated facts in whatever order they were recorded."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from functools import lru_cache
from itertools import groupby
from typing import NamedTuple

from services.cases.contract.types.meters import MeterFactKind
from services.chassis.norway import Property
from services.chassis.norway.places import StreetAddress, parse_street

street_of = lru_cache(maxsize=4096)(parse_street)
BOOKED_WITHIN = timedelta(days=14)
"""How far billing's date of a job may be from the case's."""


class Place(NamedTuple):
    """Where a meter is. What is unknown is empty or 0."""

    kommunenr: str
    plot: str
    fnr: int
    snr: int
    address: str

    @classmethod
    def of(cls, place: Property) -> Place:
        return cls(place.kommunenr, f"{place.gnr}/{place.bnr}", place.fnr, place.snr, place.address)

    def may_be(self, other: Place) -> bool:
        """Return whether the house or the plot is the same, and nothing known differs."""
        if any(own and its and own != its for own, its in zip(self[:4], other[:4], strict=True)):
            return False
        own, its = street_of(self.address), street_of(other.address)
        is_same_plot = bool(self.plot and other.plot)
        if own.is_other_flat(its):
            return False
        if own.houses and its.houses:
            return own.shares_house(its) or (is_same_plot and _is_abbreviated(own, its))
        return is_same_plot and self.fnr == other.fnr

    def narrowed_to(self, other: Place) -> Place:
        """Add the other's flat and section, if it may be the same place."""
        if not self.may_be(other):
            return self
        flat = "" if street_of(self.address).flat else street_of(other.address).flat
        return self._replace(
            address=other.address if flat else self.address, snr=self.snr or other.snr
        )

    def completed_by(self, other: Place) -> Place:
        return Place._make(own or its for own, its in zip(self, other, strict=True))


def _is_abbreviated(one: StreetAddress, other: StreetAddress) -> bool:
    """Return whether both name one house, like `Chr. Krohgs vei 5` and `Christian Krohgs vei 5`."""
    words = zip(one.street, other.street, strict=False)
    is_street = all(own.startswith(its) or its.startswith(own) for own, its in words)
    return is_street and len(one.street) == len(other.street) and bool(one.houses & other.houses)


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
    def day(self) -> date | None:
        return self.removed_on or self.read_on

    @property
    def is_disputed(self) -> bool:
        return self.kind in ("disputed", "disputed_correction")

    @property
    def is_correction(self) -> bool:
        return self.kind in ("corrected", "disputed_correction")

    @property
    def is_imported_zero(self) -> bool:
        """Whether a file has the reading 0, which billing also writes for a missing one."""
        return self.reading == 0 and self.kind in ("imported", "disputed")

    @property
    def is_from_case(self) -> bool:
        return self.kind in ("fitted", "removed")


class Meter(NamedTuple):
    """A meter's state."""

    key: str
    number: str
    place: Place
    removed_on: date | None
    has_conflict: bool = False
    reading: float | None = None
    read_on: date | None = None
    is_imported: bool = False
    """Whether the utility has listed it, and so the other meters at its place too."""


def derive(facts: Sequence[Fact]) -> Meter:
    """Return the state of one meter from its facts, which are in the order of their recording.

    That order only decides between imported rows that their dates do not tell apart.
    """
    if all(map(_is_next_reading, facts, facts[1:])):  # as for most, so an import is much faster
        x = facts[-1]
        read_on = None if x.reading is None else x.read_on
        return Meter(
            x.key,
            x.number,
            x.place,
            x.removed_on,
            x.is_disputed,
            x.reading,
            read_on,
            not x.is_from_case,
        )
    if any(each.reading for each in facts):
        facts = [x._replace(reading=None) if x.is_imported_zero else x for x in facts]
    meter, counted = _state(facts)
    # A case at another place than the meter counts after all, if the meter was corrected to there.
    confirmed = [x for x in facts if x.is_from_case and meter.place.may_be(x.place)]
    counted = [*(each for each in confirmed if each not in counted), *counted]
    reading, read_on = _last_reading(counted, facts, _undated(facts, meter))
    is_imported = not all(each.is_from_case for each in facts)
    meter = meter._replace(removed_on=_day_of_removal(meter, facts))
    return meter._replace(reading=reading, read_on=read_on, is_imported=is_imported)


def _day_of_removal(meter: Meter, facts: Sequence[Fact]) -> date | None:
    """Of several days for one removal, the last correction counts, and otherwise the earliest."""
    first = meter.removed_on
    days = (x.removed_on for x in reversed(facts) if x.is_correction)
    return first and next((day for day in days if day and day >= first), first)


def _is_next_reading(earlier: Fact, row: Fact) -> bool:
    """Return whether an imported row only gives a meter in use a later reading."""
    is_same = earlier[:4] == row[:4] and not (earlier.removed_on or row.removed_on)
    is_later = row.reading and earlier.read_on and row.read_on and earlier.read_on < row.read_on
    return is_same and row.kind == "imported" and bool(is_later)


def _state(facts: Sequence[Fact]) -> tuple[Meter, list[Fact]]:
    """Return where a meter is and whether it is in use, and the facts that count, by date."""
    meter, counted = None, list[Fact]()
    for day, of_day in groupby(sorted(_dated(facts)), key=lambda each: each[0]):
        is_older = any((each.day or each.recorded_on) < day for each in counted)
        for fact in _in_order([each[-1] for each in of_day], meter if is_older else None):
            if meter and _is_misplaced(meter, fact, counted):
                meter = meter._replace(place=fact.place, has_conflict=True)
            meter = _with_known_plot(_after(meter, fact), counted)
            if not (fact.is_from_case and not meter.place.may_be(fact.place)):
                counted.append(fact)
    assert meter is not None  # noqa: S101 - a meter has at least one fact
    return meter, counted


def _dated(facts: Sequence[Fact]) -> Iterator[tuple[date, int, object, Fact]]:
    """Yield sort keys. On one day, cases come first, then imported rows, then corrections.

    A row without a date amends the earlier rows, but no later swap.
    """
    latest = date.min
    for position, fact in enumerate(facts):
        if fact.is_from_case:
            yield fact.day or date.min, 0, repr(fact[:-1]), fact
        else:
            latest = max(latest, fact.day or latest)
            yield fact.day or latest, 2 if fact.is_correction else 1, position, fact


def _in_order(of_day: list[Fact], meter: Meter | None) -> list[Fact]:
    """Put a removal first if the meter was in use there, or was fitted with a reading as high.

    `meter` is None unless something shows its state when the day began.
    """
    in_use = meter.place if meter and not meter.removed_on else None
    fitted_with = max((x.reading or 0 for x in of_day if x.kind == "fitted"), default=0)

    def is_first(fact: Fact) -> bool:
        was_there = in_use is not None and in_use.may_be(fact.place)
        return fact.kind == "removed" and (was_there or 0 < (fact.reading or 0) <= fitted_with)

    return sorted(of_day, key=lambda x: not is_first(x))


def _is_misplaced(meter: Meter, fact: Fact, earlier: list[Fact]) -> bool:
    """Return whether only facts without a date have the meter elsewhere than a case, and weakly.

    An imported row outweighs the case unless another row agrees with the case, or it lists a meter
    that was never read, as a stock list does, and the case fits it.
    """
    if not fact.is_from_case or meter.removed_on or meter.place.may_be(fact.place):
        return False
    since = max((n for n, x in enumerate(earlier) if x.day), default=0)
    places = [
        x.place
        for x in earlier[since:]
        if x.day or (not x.is_correction and (x.reading or fact.removed_on))
    ]
    return not places or any(each.may_be(fact.place) for each in places)


def _after(meter: Meter | None, fact: Fact) -> Meter:
    stated = Meter(fact.key, fact.number, fact.place, fact.removed_on, fact.is_disputed)
    if meter is None:
        return stated
    is_here = meter.place.may_be(fact.place)
    if not fact.is_from_case:
        # Billing may have estimated a reading, so only staff can settle a conflict.
        seen_on = fact.read_on if fact.is_correction or fact.reading is not None else None
        is_read_since = meter.removed_on and seen_on and seen_on > meter.removed_on
        is_removal = fact.removed_on and not meter.removed_on
        is_disputed = (meter.has_conflict or (is_read_since and not fact.removed_on)) and is_here
        is_disputed = is_disputed and not fact.is_correction and not is_removal
        place = fact.place if fact.is_correction else fact.place.narrowed_to(meter.place)
        place = place.completed_by(meter.place)
        if fact.is_correction and fact.place.plot:
            place = place._replace(fnr=fact.place.fnr, snr=fact.place.snr)
        return stated._replace(
            number=max(fact.number, meter.number, key=len),  # a spreadsheet drops leading zeros
            has_conflict=stated.has_conflict or bool(is_disputed),
            place=place if is_here else fact.place,
            removed_on=(is_here and not is_read_since and meter.removed_on) or fact.removed_on,
        )
    if meter.removed_on:
        is_disputed = meter.has_conflict or not is_here
        return meter._replace(has_conflict=is_disputed) if fact.removed_on else stated
    if not is_here:  # a mistyped number must not remove or move the neighbour's meter
        return meter._replace(has_conflict=True)
    return meter._replace(place=meter.place.completed_by(fact.place), removed_on=fact.removed_on)


def _with_known_plot(meter: Meter, earlier: list[Fact]) -> Meter:
    """Give a meter that has returned to an address the plot that it had there."""
    if meter.place.plot:
        return meter
    there = (x.place for x in reversed(earlier) if x.place.plot and x.place.may_be(meter.place))
    return meter._replace(place=meter.place.completed_by(next(there, meter.place)))


def _last_reading(
    counted: list[Fact], recorded: Sequence[Fact], undated: Iterator[Fact]
) -> tuple[float | None, date | None]:
    """A reading without a date replaces a dated one only if it came later and is higher.

    A job's final reading is replaced only by a later one, or by a correction for its day.
    """
    dated = [
        (x.read_on, x.is_correction or x.kind == "removed", n, x.reading)
        for n, x in enumerate(counted)
        if x.read_on and x.reading is not None
    ]
    if not dated:
        return next((x.reading for x in undated), None), None
    read_on, _, at, reading = max(dated)
    higher = next((x for x in undated if (x.reading or 0) >= reading), None)
    if higher is None or higher.reading == reading or counted[at].kind == "removed":
        return reading, read_on
    if counted[at].is_from_case:
        is_later = higher.recorded_on > read_on
    else:
        position = {fact: n for n, fact in enumerate(recorded)}
        is_later = position[higher] > position[counted[at]]
    return (higher.reading, None) if is_later else (reading, read_on)


def _undated(facts: Sequence[Fact], meter: Meter) -> Iterator[Fact]:
    """Yield the readings without a date that the cases and earlier rows let count, last first."""
    for at, row in reversed(list(enumerate(facts))):
        if row.reading is not None and not row.read_on:
            known = [x for n, x in enumerate(facts) if n <= at or x.is_from_case]
            if not _contradiction(row, meter if len(known) == len(facts) else _state(known)[0]):
                yield row


def has_state_of(job: Fact, read_on: date | None, removed_on: date | None) -> bool:
    """Return whether a row has a job's removal at about its time, or the meter in use since."""
    if job.removed_on and removed_on:
        return abs(job.removed_on - removed_on) <= BOOKED_WITHIN
    is_older = read_on and job.day and read_on < job.day - BOOKED_WITHIN
    return not (job.removed_on or removed_on or is_older)


def repeats_reversed(row: Fact, undone: Fact, known: Sequence[Fact]) -> bool:
    """Return whether a row says what a reversed job did, and nothing has settled it since."""
    is_same = has_state_of(undone, row.read_on, row.removed_on) and undone.place.may_be(row.place)
    is_settled = any(
        x.is_correction or (x.kind == undone.kind and x.place.may_be(undone.place)) for x in known
    )
    return is_same and not is_settled


def why_ignored(row: Fact, meter: Meter) -> tuple[str, str] | None:
    """Return the field and the code of the reason why a meter is not as an imported row says."""
    reason = _contradiction(row, meter)
    if reason is None and row.reading not in (None, meter.reading):
        if row.is_imported_zero:
            return "reading", "meter_reading_zero"
        return "reading", "meter_read_later" if row.read_on else "meter_reading_undated"
    return reason


def _contradiction(row: Fact, meter: Meter) -> tuple[str, str] | None:
    if bool(row.removed_on) != bool(meter.removed_on):
        return "removed_on", "meter_was_removed" if meter.removed_on else "meter_used_later"
    if row.is_correction and row.removed_on != meter.removed_on:
        return "removed_on", "meter_used_later"
    if not (row.place == meter.place or meter.place.may_be(row.place)):
        return "address", "meter_moved_later"
    return None


def highest_plausible(meter: Meter, today: date) -> float:
    """Return the most that a meter should show: far above a home's use, and far below litres."""
    years = (today - meter.read_on).days / 365 if meter.read_on else 5
    return 2 * (meter.reading or 0) + 500 * (years + 1)
