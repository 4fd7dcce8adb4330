"""Where a meter is, and whether it is in use or in conflict. See docs/meters.md."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.meters.rules import Place, derive, repeats_reversed, why_ignored
from tests.unit.cases.test_meter_readings import ELSEWHERE, HOME, fact

EARLIER, DAY, LATER = (date(2026, month, 15) for month in (1, 6, 9))
PLOT = Place("4601", "164/123", 0, 0, "Chr. Krohgs vei 5")
READ, READ_LATER = fact("imported", 100, EARLIER), fact("imported", 700, LATER)
FITTED, REMOVED = fact("fitted", 0, DAY), fact("removed", 600, DAY, DAY)
MISTYPED = REMOVED._replace(place=ELSEWHERE)


@pytest.mark.parametrize(
    ("changes", "is_same"),
    [
        ({"address": "Christian Krohgs vei 5"}, True),
        ({"address": "Christian Krohgs vei 5", "plot": ""}, False),
        ({"address": "Christian Krohgs vei 7"}, False),
        ({"address": "Christian 5"}, False),
        ({"address": ""}, True),
        ({"address": "", "fnr": 2}, False),
    ],
)
def test_the_plot_identifies_an_abbreviated_or_missing_address(changes, is_same):
    assert PLOT.may_be(PLOT._replace(**changes)) is is_same


STATES = {
    "removed at another house": ([READ, MISTYPED], (100, None, True)),
    "then booked as removed": (
        [READ, MISTYPED, fact("imported", 150, LATER, LATER)],
        (150, LATER, False),
    ),
    "removed at two houses, then booked": (
        [
            READ,
            REMOVED,
            fact("removed", 5, LATER, LATER, ELSEWHERE),
            fact("imported", None, None, LATER),
        ],
        (600, DAY, True),
    ),
    "read after its removal": ([fact("imported", 600, DAY, DAY), READ_LATER], (700, None, True)),
    "used again elsewhere": ([REMOVED, READ_LATER._replace(place=ELSEWHERE)], (700, None, False)),
    "removal booked later": ([REMOVED, fact("imported", 600, LATER, LATER)], (600, LATER, False)),
    "removal corrected": ([REMOVED, fact("corrected", 700, LATER)], (700, None, False)),
    "fitted and removed on one day": ([FITTED, REMOVED], (600, DAY, False)),
    "used again for one day": (
        [fact("removed", 100, EARLIER, EARLIER), FITTED, REMOVED],
        (600, DAY, False),
    ),
    "fitted from stock": ([fact("imported", None, place=ELSEWHERE), FITTED], (0, None, True)),
}


@pytest.mark.parametrize(("facts", "state"), STATES.values(), ids=STATES)
def test_the_facts_give_the_reading_the_removal_and_any_conflict(facts, state):
    meter = derive(facts)
    assert (meter.reading, meter.removed_on, meter.has_conflict) == state


def test_a_correction_without_a_plot_leaves_the_section():
    section = HOME._replace(plot="164/123", snr=2)
    assert derive([READ._replace(place=section), fact("corrected", 150, DAY)]).place == section


def test_a_moved_meter_does_not_take_its_plot_along():
    meter = derive([READ._replace(place=PLOT), READ_LATER])
    assert (meter.place, why_ignored(READ_LATER, meter)) == (HOME, None)


@pytest.mark.parametrize(
    ("row", "undone", "known", "repeats"),
    [
        (fact("imported", 600, None, date(2026, 6, 29)), REMOVED, [MISTYPED], True),
        (fact("imported", 600, None, date(2026, 6, 30)), REMOVED, [], False),
        (READ_LATER, REMOVED, [], False),
        (fact("imported", 0, date(2026, 6, 1)), FITTED, [], True),
        (fact("imported", 0, date(2026, 5, 31)), FITTED, [], False),
        (READ_LATER._replace(place=ELSEWHERE), FITTED, [], False),
        (READ_LATER, FITTED, [FITTED], False),
    ],
)
def test_a_row_repeats_an_undone_job_at_its_place_within_14_days(row, undone, known, repeats):
    assert repeats_reversed(row, undone, known) is repeats
