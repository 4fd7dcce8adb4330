"""Changing, searching and looking up the meter register. See docs/meters.md."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.meters import (
    CorrectMeter,
    GetMeter,
    GetMeterOverview,
    ImportMeters,
    ListMeters,
    LookUpMeter,
    WithdrawMeterFact,
)
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, TRAINING
from tests.storage.cases.test_small_utility import configure

ROW = {"number": "1000", "address": "Storgata 1", "reading": "500", "read_on": "2025-12-31"}
OTHER_ADMINISTRATOR = ADMINISTRATOR.model_copy(update={"utility": TRAINING})
UNAPPROVED = FIRM.model_copy(update={"firm_approved": False})
LOOK_UP = LookUpMeter(property=PROPERTY)


def load(driver, *rows, actor=ADMINISTRATOR, dry_run=False):
    request = ImportMeters(rows=dict(enumerate(rows, 2)), dry_run=dry_run)
    return driver.request(request, actor).counts


def facts(driver):
    return driver.request(GetMeter(number="1000"), CASEWORKER).facts


def test_each_change_of_the_register_is_audited(driver):
    load(driver, ROW, dry_run=True)
    assert driver.refused(GetMeter(number="1000"), CASEWORKER).code == "MeterNotFound"
    load(driver, ROW, ROW | {"number": "2000"})
    driver.request(CorrectMeter(number="1000", address="Storgata 3"), CASEWORKER)
    correction, _ = facts(driver)
    withdraw = WithdrawMeterFact(number="1000", fact_id=correction.fact_id)
    driver.request(withdraw, CASEWORKER)

    assert driver.refused(withdraw, CASEWORKER).code == "MeterNotFound"
    assert driver.recorded("meters_imported") == [("utility:bergen", "adam", {"count": 2})]
    for tag in ("meter_corrected", "meter_fact_withdrawn"):
        assert driver.recorded(tag) == [("utility:bergen", "signe", {"meter": "1000"})]


def test_the_register_is_closed_while_the_module_is_off(driver):
    configure(driver, modules_off=["meters"])
    for request in (ImportMeters(rows={2: ROW}), WithdrawMeterFact(number="1000", fact_id=1)):
        assert driver.refused(request, ADMINISTRATOR).code == "ModuleOff"
    assert driver.refused(LOOK_UP, FIRM).code == "ModuleOff"


def test_an_import_affects_no_other_meter_or_utility(driver):
    removed = ROW | {"removed_on": "2026-01-05"}
    load(driver, removed)
    load(driver, removed | {"number": "2000"})
    load(driver, removed | {"reading": "900"}, ROW | {"number": "1"}, actor=OTHER_ADMINISTRATOR)

    assert driver.request(GetMeterOverview(), ADMINISTRATOR).meters == 0
    assert [each.reading for each in facts(driver)] == [500]
    first = driver.request(ListMeters(limit=1), CASEWORKER)
    second = driver.request(ListMeters(limit=1, cursor=first.next), CASEWORKER)
    assert [(x.number, x.reading) for x in first.items + second.items] == [
        ("1000", 500),
        ("2000", 500),
    ]


def test_a_search_for_a_street_is_paged_and_one_for_a_flat_or_section_is_exact(driver):
    load(
        driver,
        *(ROW | {"number": f"70{n}", "flat": f"H010{n}", "gnr": f"164/123/0/{n}"} for n in (1, 2)),
        ROW | {"number": "703", "address": "Storgata 11"},
    )
    for query, limit, number in (
        ("Storgata", 1, "701"),
        ("Storgata 1, H0102", 1, "702"),
        ("164/123/0/2", 9, "702"),
    ):
        found = driver.request(ListMeters(q=query, limit=limit), CASEWORKER).items
        assert [each.number for each in found] == [number]


def test_a_look_up_needs_an_approved_firm_and_counts_for_24_hours(driver, monkeypatch):
    monkeypatch.setattr("services.cases.meters.operations.MAX_LOOKUPS", 1)
    assert driver.refused(LOOK_UP, UNAPPROVED).code == "FirmNotApproved"
    driver.request(LookUpMeter(property=PROPERTY | {"bnr": 7}), FIRM)
    driver.later(hours=24, minutes=-1)
    assert driver.refused(LOOK_UP, FIRM).code == "TooManyMeterLookups"
    driver.later(minutes=2)
    driver.request(LOOK_UP, FIRM)


def test_a_flats_meter_is_not_taken_for_the_buildings(driver):
    load(driver, ROW | {"flat": "H0201"}, ROW | {"number": "9", "removed_on": "2026-01-05"})
    assert driver.request(LOOK_UP, FIRM).number is None
    load(driver, ROW | {"number": "2000"})
    assert [each.number for each in driver.request(LOOK_UP, FIRM).choices] == ["2000", "1000"]


@pytest.mark.parametrize(
    ("address", "day", "counts"),
    [
        ("Storgata 1", "2025-12-31", {"earlier": 2, "new": 1}),
        ("Storgata 1", "2025-12-30", {"refused": 3}),
        ("Storgata 5", "2025-12-31", {"refused": 3}),
    ],
)
def test_a_file_moves_a_meter_only_if_it_was_removed_where_it_was_last_read(
    driver, address, day, counts
):
    removal = {"number": "1000", "address": address, "removed_on": day}
    moved = ROW | {"address": "Storgata 3", "read_on": "2026-06-01"}
    assert load(driver, ROW, removal, moved) == counts


def test_an_older_reading_is_stored_once_beside_a_known_one(driver):
    load(driver, ROW)
    for _ in range(2):
        load(driver, ROW, ROW | {"reading": "400", "read_on": "2024-12-31"})
    assert [each.reading for each in facts(driver)] == [500, 400, 500]


def test_the_right_file_can_be_imported_again_after_a_wrong_one(driver):
    counts = [load(driver, ROW | {"reading": each}) for each in ("500", "5000", "500")]
    assert counts == [{"new": 1}, {"changed": 1}, {"changed": 1}]


def test_staff_correct_the_day_of_a_removal_in_either_direction(driver):
    load(driver, ROW | {"removed_on": "2026-02-01"})
    for day in ("2026-03-01", "2026-02-15", "2026-01-10", "2026-03-01"):
        meter = driver.request(CorrectMeter(**ROW, removed_on=day), CASEWORKER).meter
        assert str(meter.removed_on) == day
