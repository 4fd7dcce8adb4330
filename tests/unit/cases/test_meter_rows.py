"""The limits of one row of a meter file. See docs/meters.md."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.meters.rows import RowReader
from services.chassis.messages import InvalidRequest


def read(**cells):
    return RowReader(date(2026, 9, 7), [], ",").read({"number": "1", "address": "Lia 1"} | cells)


@pytest.mark.parametrize(
    ("column", "accepted", "refused", "others", "code"),
    [
        ("number", "1" * 40, "1" * 41, {}, "meter_number_invalid"),
        ("number", "1 2", "1\a2", {}, "meter_number_invalid"),
        ("reading", "0", "-1", {}, "meter_reading_negative"),
        ("reading", "999999999", "1000000000", {}, "number_invalid"),
        ("read_on", "07.09.2026", "08.09.2026", {}, "meter_date_ahead"),
        ("read_on", "46272", "46273", {}, "meter_date_ahead"),
        (
            "read_on",
            "01.01.2025",
            "02.01.2025",
            {"removed_on": "01.01.2024"},
            "meter_removed_before_read",
        ),
        ("house", "1", "2", {}, "meter_columns_differ"),
        ("letter", "B", "C", {"address": "Lia 1B"}, "meter_columns_differ"),
        ("bnr", "0123", "124", {"gnr": "164/123"}, "meter_columns_differ"),
        ("bnr", "99999", "100000", {"gnr": "164", "kommunenr": "4601"}, "number_invalid"),
    ],
)
def test_a_cell_is_refused_if_it_is_out_of_range_or_contradicts_another(
    column, accepted, refused, others, code
):
    read(**others, **{column: accepted})
    with pytest.raises(InvalidRequest) as refusal:
        read(**others, **{column: refused})
    assert [each.code for each in refusal.value.errors] == [code]


@pytest.mark.parametrize(
    ("cells", "plot", "address"),
    [
        (
            {"address": "Lia 1B H0101", "house": "1", "letter": "B", "flat": "H0101"},
            "",
            "Lia 1B H0101",
        ),
        ({"address": "c/o Hansen, Lia 1"}, "", "c/o Hansen, Lia 1"),
        ({"address": "Gnr 171 bnr 1"}, "171/1", ""),
    ],
)
def test_an_address_is_retained_unless_it_is_only_a_plot(cells, plot, address):
    place = read(**cells).place
    assert (place.plot, place.address) == (plot, address)
