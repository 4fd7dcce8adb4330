"""What the register shows for each history of a meter. See docs/meters.md."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from services.cases.meters.rules import Fact, derive
from services.chassis.norway.same_place import Place

HOME, NEXT_DOOR = (Place("", "", 0, 0, address) for address in ("Lia 1", "Lia 3"))


def day(number):
    return None if number is None else date(2026, 1, 1) + timedelta(days=number)


def row(on, reading=None, read=None, removed=None, *, at=HOME, kind="imported"):
    """A row of the file of day `on`."""
    return Fact("1", "1", kind, at, reading, day(read), day(removed), day(on))


def correction(on, **stated):
    return row(on, kind="corrected", **stated)


def removal(done, reading=600, at=HOME, accepted=None):
    return row(accepted or done, reading, done, done, at=at, kind="removed")


def fitting(done, at=HOME, accepted=None):
    return row(accepted or done, 0, done, None, at=at, kind="fitted")


FIRST = row(0, 500, 0)
HISTORIES = {  # the facts in their order of recording: place, removal, reading, conflict
    "the latest file counts": ([FIRST, row(5, at=NEXT_DOOR)], (NEXT_DOOR, None, 500, None)),
    "an older file does not": ([row(5, removed=4), FIRST], (HOME, 4, 500, None)),
    "billing takes a removal back": ([row(5, removed=4), row(6)], (HOME, None, None, None)),
    "an older reading": ([row(5, 700, 5), row(6, 500, 0)], (HOME, None, 700, None)),
    "a lower reading": ([FIRST, row(5, 50, 0)], (HOME, None, 50, None)),
    "a reading without a date": ([FIRST, row(5, 50)], (HOME, None, 50, None)),
    "0 is no reading": ([FIRST, row(5, 0, 5)], (HOME, None, 500, None)),
    "a job on top": ([FIRST, removal(10)], (HOME, 10, 600, None)),
    "not yet booked": ([FIRST, removal(10), row(23, 500, 0)], (HOME, 10, 600, None)),
    "never booked": ([FIRST, removal(10), row(24, 500, 0)], (HOME, None, 600, "in_use")),
    "booked at last": (
        [FIRST, removal(10), row(24, 500, 0), row(40, 600, 10, 10)],
        (HOME, 10, 600, None),
    ),
    "booked with litres": ([removal(10), row(30, 600.7, 10, 10)], (HOME, 10, 600.7, None)),
    "booked with another reading": ([removal(10), row(30, 60, 11, 11)], (HOME, 11, 60, "reading")),
    "booked before the acceptance": (
        [row(11, 60, 9, 9), removal(10, accepted=12)],
        (HOME, 9, 600, "reading"),
    ),
    "booked without a final reading": ([removal(10), row(30, 500, 5, 10)], (HOME, 10, 600, None)),
    "read after its removal": ([removal(10), row(12, 650, 12)], (HOME, None, 650, "in_use")),
    "booked, then moved": (
        [fitting(10), row(12), row(400, at=NEXT_DOOR)],
        (NEXT_DOOR, None, 0, None),
    ),
    "used again next door": ([removal(10), row(30, at=NEXT_DOOR)], (NEXT_DOOR, None, 600, None)),
    "a mistyped old number": ([FIRST, removal(10, at=NEXT_DOOR)], (HOME, None, 500, "place")),
    "also after the next file": (
        [FIRST, removal(10, at=NEXT_DOOR), row(40, 550, 40)],
        (HOME, None, 550, "place"),
    ),
    "a mistyped new number": ([FIRST, fitting(10, NEXT_DOOR)], (HOME, None, 500, "place")),
    "removed at two houses": ([removal(9), removal(10, 5, NEXT_DOOR)], (HOME, 9, 600, "place")),
    "fitted, but booked next door": (
        [fitting(10), row(30, at=NEXT_DOOR)],
        (NEXT_DOOR, None, 0, "place"),
    ),
    "fitted again, never booked": (
        [row(0, removed=0), fitting(10), row(30, removed=0)],
        (HOME, 0, 0, "removed"),
    ),
    "accepted out of order": ([removal(10), fitting(5, accepted=12)], (HOME, 10, 600, None)),
    "fitted and removed in a day": (
        [row(11), removal(10, accepted=12), fitting(10, accepted=13)],
        (HOME, 10, 600, None),
    ),
    "moved in a day": ([FIRST, fitting(10, NEXT_DOOR), removal(10)], (NEXT_DOOR, None, 0, None)),
    "staff settle it": (
        [FIRST, removal(10, at=NEXT_DOOR), correction(11), row(40, 550, 40)],
        (HOME, None, 550, None),
    ),
    "a correction overrides a job": ([removal(10), correction(11)], (HOME, None, 600, None)),
    "a job overrides a correction": (
        [FIRST, correction(11), removal(10, accepted=12)],
        (HOME, 10, 600, None),
    ),
    "billing overrides a correction": (
        [FIRST, correction(5, at=NEXT_DOOR), row(6, 550, 6)],
        (HOME, None, 550, "place"),
    ),
}


@pytest.mark.parametrize(("facts", "state"), HISTORIES.values(), ids=HISTORIES)
def test_a_history_gives_the_state_and_any_disagreement(facts, state):
    meter, (place, removed, *rest) = derive(facts), state

    assert [meter.place, meter.removed_on] == [place, day(removed)]
    assert [meter.reading, meter.conflict] == rest


@pytest.mark.parametrize(
    ("kind", "stated", "shown"),
    [
        ("imported", ("", 0, "Lia 1"), ("164/123", 2, "Lia 1, H0101")),
        ("imported", ("", 0, "Lia 3"), ("", 0, "Lia 3")),
        ("corrected", ("", 0, "Lia 1"), ("164/123", 2, "Lia 1")),
        ("corrected", ("164/123", 0, ""), ("164/123", 0, "Lia 1, H0101")),
    ],
)
def test_only_a_correction_or_a_move_removes_a_flat_or_a_section(kind, stated, shown):
    before, given, after = (
        Place("", plot, 0, snr, address)
        for plot, snr, address in (("164/123", 2, "Lia 1, H0101"), stated, shown)
    )

    assert derive([row(0, at=before), row(1, at=given, kind=kind)]).place == after
