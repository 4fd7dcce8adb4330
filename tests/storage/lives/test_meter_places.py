"""Where a job leaves its meters in the register. See docs/meters.md."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.endings import ReopenNotice
from services.cases.contract.operations.meters import ListMeters, ListMeterSwaps
from tests.storage.lives.other_cases import PLACE, days
from tests.storage.lives.test_meter_billing import accept, on_paper
from tests.storage.lives.test_meters import ROW, load, look_up
from tests.unit.gateway.features.meters.test_meter_file import file_of


def test_a_new_meter_gets_the_flat_of_the_one_that_it_replaces(life):
    load(life, ROW | {"flat": "H0101"}, ROW | {"number": "2000", "flat": "H0201"})
    accept(life, on_paper(life))
    accept(life, on_paper(life, "2000", "2001"))

    found = [look_up(life, address=f"Storgata 1, {flat}") for flat in ("H0101", "H0201")]
    assert found == ["1001", "2001"]


def test_the_lines_for_billing_have_the_flat_and_section_of_the_old_meter(life):
    load(life, ROW | {"flat": "H0101", "gnr": f"{PLACE['gnr']}/{PLACE['bnr']}", "snr": "3"})
    case = accept(life, on_paper(life))
    life.others.call(ReopenNotice(case_id=case.case_id, reason="Feil måler"))

    lines = life.call("staff", ListMeterSwaps(case_id=case.case_id)).items
    assert [(x.property.address, x.property.snr) for x in lines] == [("Storgt. 1, H0101", 3)] * 2


def test_a_search_for_a_flat_finds_only_its_meters(life):
    load(
        life, ROW | {"flat": "H0101"}, ROW | {"number": "2", "flat": "H0201"}, ROW | {"number": "3"}
    )

    found = [life.call("staff", ListMeters(q=q)).items for q in ("h0101", "H0301", "?")]
    assert [[x.number for x in each] for each in found] == [["1000"], [], []]


def test_a_file_may_have_the_history_of_a_meter_that_was_moved(life):
    moved = ROW | {"address": "Storgata 3", "reading": "600", "read_on": "01.06.2026"}

    assert load(life, ROW, ROW | {"removed_on": "01.02.2026"}, moved) == {"earlier": 2, "new": 1}
    assert (look_up(life), look_up(life, address="Storgata 3")) == (None, "1000")


def test_a_search_for_a_section_finds_only_its_meters(life):
    load(life, *(ROW | {"number": n, "gnr": "164/123", "snr": n} for n in "12"))

    assert [x.number for x in life.call("staff", ListMeters(q="164/123/0/2")).items] == ["2"]


def test_the_zeros_of_a_search_count(life):
    load(life, *(ROW | {"number": each} for each in ("00017", "7100001", "7111")))

    found = life.call("staff", ListMeters(q="0001")).items
    assert [x.number for x in found] == ["00017", "7100001"]


def test_a_number_with_a_slash_is_found(life):
    load(life, ROW | {"number": "22/118"})

    assert [x.number for x in life.call("staff", ListMeters(q="22/118")).items] == ["22/118"]


def test_a_number_in_a_name_is_not_taken_for_the_house(life):
    load(
        life,
        {"number": "1", "address": "Oscar 2. gate", "house": "3"},
        {"number": "2", "address": "Oscar 2. gate", "house": "2"},
        {"number": "3", "address": "Gnr 171 bnr 1"},
        {"number": "4", "address": "Joker 24, Bekkeveien 3"},
        {"number": "5", "address": "Haugen 4, gnr. 172 bnr. 2"},
    )

    asked = ("Oscar 2. gate 3", "Oscar 2. gate 2", "Oscar 2. gate 60", "Bekkeveien 3")
    assert [look_up(life, address=each) for each in asked] == ["1", "2", None, "4"]
    assert [look_up(life, address="Lia 5", gnr=171, bnr=each) for each in (1, 9)] == ["3", None]
    assert [look_up(life, address=f"Haugen {n}", gnr=172, bnr=2) for n in (4, 6)] == ["5", None]


def test_a_letter_in_its_own_column_follows_the_house(life):
    load(life, {"number": "1", "address": "Oscar 2. gate 2", "letter": "B"})

    assert look_up(life, address="Oscar 2. gate 2B") == "1"


@pytest.mark.parametrize(("at_fitting", "shown"), [(None, 600), (601, 601)])
def test_a_meter_that_is_fitted_again_has_the_jobs_reading(life, at_fitting, shown):
    load(life, ROW)
    accept(life, on_paper(life, new="1000", new_meter_reading=at_fitting))

    [meter] = life.call("staff", ListMeters(q="1000")).items
    assert (meter.reading, meter.read_on, meter.removed_on) == (shown, days(-5), None)


def test_a_new_reading_gets_the_new_date():
    header = b"Number;Adresse;Forrige stand;Avlest;Ny stand;Ny dato\n"
    content = header + b"1;Lia 1;5;1.1.2025;9;1.1.2026\n"
    [rows] = file_of(content).batches

    assert (rows[2]["reading"], rows[2]["read_on"]) == ("9", "1.1.2026")


@pytest.mark.parametrize("step", [1, -1])
def test_a_meter_that_a_file_has_moved_on_one_day_is_in_use_at_its_new_place(life, step):
    read = {"number": "1", "reading": "500", "read_on": "30.06.2026"}
    rows = [read | {"address": "Lia 1", "removed_on": "30.06.2026"}, read | {"address": "Lia 2"}]
    load(life, *rows[::step])

    assert [look_up(life, address=f"Lia {n}") for n in (1, 2)] == [None, "1"]
