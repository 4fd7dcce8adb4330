"""Registering and correcting a person's case."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from deploy.export.tables import read
from services.cases.contract.operations.staff_cases import (
    CorrectRegistration,
    ReissueLetter,
    SendAdvanceNotice,
)
from services.cases.contract.types.case import CaseView
from services.chassis import clock
from tests.storage.cases.complete_forms import PROPERTY
from tests.storage.cases.driver import Driver
from tests.storage.cases.on_paper import approve, registered, registration
from tests.storage.cases.ordering import MONDAY
from tests.storage.cases.owners.test_repair_orders import advance_notice
from tests.storage.cases.parties.test_parties import know
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import BERGEN, CASEWORKER, SYSTEM
from tests.storage.cases.search.test_following_cases import NORTH
from tests.support.exports import located


def correction(case: CaseView, **fields: Any) -> CorrectRegistration:
    return CorrectRegistration(case_id=case.case_id, reason="Skrivefeil", **fields)


def test_an_application_may_have_arrived_up_to_a_year_ago(driver: Driver) -> None:
    driver.at(MONDAY)
    assert driver.error_codes(registration(ago=367), CASEWORKER) == ["received_on_range"]
    case = driver.request(registration(ago=365), CASEWORKER)
    assert driver.noted(case, "register", CASEWORKER) == [{"received_on": "2025-09-07"}]


@pytest.mark.usefixtures("approved")
def test_a_property_outside_the_area_is_refused_also_in_a_correction(driver: Driver) -> None:
    values = {"properties": [{"kommunenr": "5607", "gnr": 8, "bnr": 112}]}
    for request in (registration(**values), correction(registered(driver), values=values)):
        assert driver.error_codes(request, CASEWORKER) == ["outside_area"]


def test_a_corrected_property_moves_the_case_to_its_zone(driver: Driver) -> None:
    driver.request(NORTH, SYSTEM)
    case = registered(driver, properties=[{**PROPERTY, "gnr": 614}])
    assert (
        driver.request(correction(case, values={"properties": [PROPERTY]}), CASEWORKER).zone
        == "nord"
    )
    assert driver.noted(case, "route", CASEWORKER) == [
        {"from": "fordeling", "to": "nord", "reason": ""}
    ]


def test_after_the_decision_the_person_can_be_corrected_but_no_answer(driver: Driver) -> None:
    case = approve(driver, registered(driver))
    assert driver.error_codes(correction(case, values={"description": "Ny kum"}), CASEWORKER) == [
        "answer_decided"
    ]
    assert (
        driver.request(correction(case, name="Pia Rettet"), CASEWORKER).applicant.name
        == "Pia Rettet"
    )
    assert len(driver.published("registration_corrected")) == 1


def test_a_correction_can_name_the_appealed_case_if_it_has_a_decision(driver: Driver) -> None:
    running, decided, appeal = driver.submitted(), driver.decided(), registered(driver, "KLAGE")
    wrong, right = (
        correction(appeal, values={"followed_case": each.number}) for each in (running, decided)
    )
    assert driver.error_codes(wrong, CASEWORKER) == ["case_not_decided"]
    driver.request(right, CASEWORKER)
    assert driver.look(decided).status == "appealed"


def test_the_timeline_names_the_firm_that_is_attached(driver: Driver) -> None:
    case = registered(driver)
    know(driver)
    driver.request(transfer(case, confirmations=[]), CASEWORKER)
    assert [each["to"] for each in driver.noted(case, "attach_firm", CASEWORKER)] == ["Sluk AS"]


def test_no_firm_is_attached_to_a_repair_order(driver: Driver) -> None:
    notice = SendAdvanceNotice(
        name="Pia Privat",
        postal_address="Postboks 7\n5003 Bergen",
        property=PROPERTY,
        kind="leak",
        description="Lekker",
        respond_by=clock.today() + timedelta(weeks=3),
    )
    case = driver.request(notice, CASEWORKER)
    know(driver)
    assert driver.refused(transfer(case, confirmations=[]), CASEWORKER).code == "ActionNotOpen"


@pytest.mark.parametrize(
    ("change", "recorded"),
    [({"kommunenr": "5607"}, "5607-164/123"), ({"lat": 60.39, "lon": 5.32}, "60.39, 5.32")],
)
def test_a_propertys_municipality_or_position_can_be_corrected_alone(driver, change, recorded):
    request = correction(registered(driver), values={"properties": [PROPERTY | change]})
    driver.request(request, CASEWORKER)
    [event] = driver.published("registration_corrected")
    assert recorded in str(event["record"]).partition("→")[2]


def test_a_corrected_postal_address_takes_precedence_over_the_owners(driver: Driver) -> None:
    request = correction(
        registered(driver),
        postal_address="Postboks 8, 5001 Fjordby",
        values={"owner_address": "Lia 7"},
    )
    corrected = driver.request(request, CASEWORKER)
    assert (corrected.applicant.postal_address, corrected.values["owner_address"]) == (
        "Postboks 8, 5001 Fjordby",
        "Lia 7",
    )


def test_an_owners_address_that_differs_does_not_follow_the_postal_address(driver: Driver) -> None:
    case = registered(driver, owner_name="Pia Privat", owner_address="Lia 7")
    corrected = driver.request(
        correction(case, postal_address="Postboks 8, 5001 Fjordby"), CASEWORKER
    )
    assert corrected.values["owner_address"] == "Lia 7"


def test_the_export_has_the_person_who_applied_and_a_repair_orders_deadline(driver, databases):
    driver.at(MONDAY)
    know(driver)
    driver.request(transfer(registered(driver), confirmations=[]), CASEWORKER)
    driver.request(advance_notice("2026-09-28"), CASEWORKER)
    server, name = located(databases, "cases")
    with server.connected(name) as connection:
        case, order = read({"cases": connection}, "cases", BERGEN)
    assert (case["first_applicant"]["name"], order["repair"]["respond_by"]) == (
        "Pia Privat",
        "2026-09-28",
    )


def test_a_receipt_is_reissued_only_while_the_case_is_being_handled(driver: Driver) -> None:
    case = registered(driver)
    again = ReissueLetter(case_id=case.case_id, letter="receipt")
    driver.request(again, CASEWORKER)
    approve(driver, case)
    assert driver.refused(again, CASEWORKER).code == "ActionNotOpen"
    assert len(driver.published("receipt_reissued")) == 1
