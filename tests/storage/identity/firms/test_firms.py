"""The registrar's queue and decisions, and the visibility of firm data."""

from __future__ import annotations

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import FirmNotFound, FirmNotOpen
from services.identity.contract.operations.firms import (
    ApproveFirm,
    GetContact,
    GetFirm,
    ListFirms,
    RejectFirm,
)
from tests.storage.identity.driver import NORA, OTHER_ORGNR, TRAINING, Driver

CASEWORKER = Actor(
    audience="operator", user_id="saks", utility="bergen", roles=frozenset({"caseworker"})
)


@pytest.fixture
def waiting(driver: Driver) -> str:
    """The id of a firm awaiting approval."""
    driver.registered()
    firm_id: str = driver.published("firm_registered")[0]["firm_id"]
    return firm_id


def test_registrar_approves_a_firm_once(driver: Driver, waiting: str) -> None:
    registrar = driver.registrar()
    [row] = driver.request(ListFirms(status="waiting"), registrar).items
    assert (row.firm_id, row.registry) == (waiting, None)
    assert row.waiting_since is not None

    view = driver.request(ApproveFirm(firm_id=waiting, note="Velkommen"), registrar)
    assert (view.status, view.waiting_since) == ("approved", None)
    assert [(person.email, person.roles) for person in view.people] == [
        (NORA, ["firm_admin", "applicant"])
    ]
    [reported] = driver.published("firm_approved")
    assert (reported["revision"], reported["note"]) == (2, "Velkommen")
    assert len(reported["administrators"]) == 1, "who registered it is told"
    again = driver.refused(ApproveFirm(firm_id=waiting), registrar)
    assert isinstance(again, FirmNotOpen)
    assert again.facts == {"status": "approved"}
    assert driver.request(ListFirms(status="waiting"), registrar).items == []


def test_registrar_rejects_a_firm_with_a_reason(driver: Driver, waiting: str) -> None:
    no = RejectFirm(firm_id=waiting, reason="Foretaket er konkurs")
    view = driver.request(no, driver.registrar())
    assert (view.status, view.reason) == ("rejected", "Foretaket er konkurs")
    [reported] = driver.published("firm_rejected")
    assert reported["reason"] == "Foretaket er konkurs"
    assert isinstance(driver.refused(no, driver.registrar()), FirmNotOpen)


def test_only_registrars_decide_on_firms(driver: Driver, waiting: str) -> None:
    for request in (
        ApproveFirm(firm_id=waiting),
        RejectFirm(firm_id=waiting, reason="Nei"),
        ListFirms(),
        GetFirm(firm_id=waiting),
    ):
        assert isinstance(driver.refused(request, CASEWORKER), RoleMissing)


def test_no_utility_sees_another_s_firms(driver: Driver, waiting: str) -> None:
    elsewhere = driver.registrar(TRAINING)
    assert driver.request(ListFirms(), elsewhere).items == []
    for request in (
        ApproveFirm(firm_id=waiting),
        RejectFirm(firm_id=waiting, reason="Nei takk"),
        GetFirm(firm_id=waiting),
    ):
        assert isinstance(driver.refused(request, elsewhere), FirmNotFound)


def test_queue_is_paginated_oldest_first(driver: Driver) -> None:
    numbers = ["311153056", "312124718", "313264688", "314007913", "311183133"]
    for orgnr in numbers:
        driver.firm(orgnr, status="waiting")
        driver.later(1)
    registrar, cursor, seen = driver.registrar(), "", []
    for size in (2, 2, 1):
        page = driver.request(ListFirms(status="waiting", cursor=cursor, limit=2), registrar)
        assert len(page.items) == size
        seen += [row.orgnr for row in page.items]
        cursor = page.next or ""
    assert seen == numbers
    assert cursor == ""


def test_a_firm_sees_itself_and_its_administrators_see_its_people(driver: Driver) -> None:
    firm_id = driver.firm()
    other = driver.firm(OTHER_ORGNR)
    driver.person()
    driver.person("les@muffe.example", mobile="+4799900002", firm_roles=("reader",), name="Les Ar")
    admin = driver.actor(driver.log_in())
    reader = driver.actor(driver.log_in("les@muffe.example", "+4799900002"))
    assert len(driver.request(GetFirm(firm_id=firm_id), admin).people) == 2
    assert driver.request(GetFirm(firm_id=firm_id), reader).people == []
    assert isinstance(driver.refused(GetFirm(firm_id=other), admin), FirmNotFound)


def test_case_handlers_can_get_the_firms_contact_details(driver: Driver, waiting: str) -> None:
    registrar = driver.registrar()
    known = driver.request(ApproveFirm(firm_id=waiting), registrar)
    [person_id] = driver.published("firm_approved")[0]["administrators"]
    person = GetContact(firm_id=waiting, person_id=person_id)
    caseworker = CASEWORKER.model_copy(update={"utility": registrar.utility})
    found = driver.request(person, caseworker)
    assert (found.name, found.email) == (known.people[0].name, NORA)
    gone = driver.request(GetContact(firm_id=waiting, person_id="sluttet"), caseworker)
    assert (gone.name, gone.phone, gone.email) == ("", known.phone, known.emails.post)
    assert isinstance(driver.refused(person, registrar), RoleMissing)
    elsewhere = caseworker.model_copy(update={"utility": TRAINING})
    assert isinstance(driver.refused(person, elsewhere), FirmNotFound)


def test_only_a_waiting_firm_has_an_expected_answer_day(driver: Driver) -> None:
    driver.registered()
    [row] = driver.request(ListFirms(status="waiting"), driver.registrar()).items
    assert row.expected_on > row.waiting_since.date()
    assert row.model_copy(update={"status": "approved"}).expected_on is None
