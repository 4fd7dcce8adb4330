"""When a reading without a date counts. See docs/meters.md."""

from __future__ import annotations

from datetime import date

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from services.cases.meters.rules import Fact, Place, derive, why_ignored

pytestmark = pytest.mark.slow

TODAY = date(2026, 12, 31)
HOME, ELSEWHERE = (Place("", "", 0, 0, address) for address in ("Lia 1", "Lia 3"))
DAYS = st.sampled_from([date(2026, 10, 1), date(2026, 12, 20), TODAY])
PLACES, READINGS = st.sampled_from([HOME, ELSEWHERE]), st.sampled_from([100, 150, 900])


def fact(kind, reading, read_on=None, removed_on=None, place=HOME):
    return Fact("1", "1", kind, place, reading, read_on, removed_on, TODAY)


ROWS = st.builds(
    fact,
    st.sampled_from(["imported", "corrected"]),
    st.none() | READINGS,
    st.none() | DAYS,
    st.none() | DAYS,
    PLACES,
)
JOBS = st.builds(
    lambda fits, reading, day, place: (
        fact("fitted", reading, day, None, place)
        if fits
        else fact("removed", reading, day, day, place)
    ),
    st.booleans(),
    READINGS,
    DAYS,
    PLACES,
)


@settings(max_examples=2000, deadline=None)
@given(known=st.lists(ROWS | JOBS, min_size=1, max_size=4), place=PLACES)
def test_an_ignored_row_without_a_date_leaves_the_reading(known, place):
    row = fact("imported", 15000, place=place)
    after = derive([*known, row])

    assert (after.reading == 15000) == (why_ignored(row, after) is None)


@given(day=DAYS, removed=st.booleans(), row_first=st.booleans())
def test_a_row_without_a_date_never_replaces_a_final_reading(day, removed, row_first):
    row = fact("imported", 15000, removed_on=day if removed else None)
    job = fact("removed", 1520, day, day)
    meter = derive([row, job] if row_first else [job, row])

    assert (meter.reading, meter.read_on) == (1520, day)


def test_a_fitted_meter_takes_a_reading_without_a_date_from_a_later_day_only():
    row = fact("imported", 35)

    assert derive([fact("fitted", 0, date(2026, 1, 5)), row]).reading == 35
    assert derive([row, fact("fitted", 0, TODAY)]).reading == 0


def test_a_corrected_address_leaves_a_reading_without_a_date():
    assert derive([fact("imported", 35), fact("corrected", None, place=ELSEWHERE)]).reading == 35


def test_only_a_correction_removes_a_section():
    whole = Place("4601", "164/123", 0, 0, "Lia 1")
    known = fact("imported", None, place=whole._replace(snr=2))

    assert derive([known, fact("imported", None, place=whole)]).place.snr == 2
    assert derive([known, fact("corrected", None, place=whole)]).place.snr == 0


@given(kind=st.sampled_from(["imported", "corrected"]), day=DAYS)
def test_a_reading_without_a_date_does_not_block_a_row_after_it(kind, day):
    assert derive([fact("imported", 15000), fact(kind, 1520, day)]).reading == 1520


@given(rows=st.lists(st.tuples(st.sampled_from([0, 100, 900]), DAYS), min_size=1, max_size=4))
def test_of_plain_readings_the_latest_counts_unless_it_is_zero(rows):
    meter = derive([fact("imported", *each) for each in rows])

    counted = [each for each in rows if each[0]] or rows
    assert (meter.reading, meter.read_on) == sorted(counted, key=lambda each: each[1])[-1]


@settings(max_examples=3000, deadline=None)
@given(known=st.lists(ROWS, min_size=1, max_size=3), reading=READINGS, day=st.none() | DAYS)
@example(known=[fact("imported", 150, TODAY), fact("imported", 900)], reading=100, day=None)
def test_a_row_whose_reading_is_ignored_leaves_the_reading(known, reading, day):
    row, before = fact("imported", reading, day), derive(known)
    after = derive([*known, row])

    assert after.reading in (reading, before.reading)
