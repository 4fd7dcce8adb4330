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
from tests.storage.identity.desk import NORA, OTHER_ORGNR, TRAINING, Desk

CASEWORKER = Actor(
    audience="operator", user_id="saks", utility="bergen", roles=frozenset({"caseworker"})
)


@pytest.fixture
def waiting(desk: Desk) -> str:
    """The id of a firm awaiting approval."""
    desk.registered()
    firm_id: str = desk.told("firm_registered")[0]["firm_id"]
    return firm_id


def test_registrar_approves_a_firm_once(desk: Desk, waiting: str) -> None:
    registrar = desk.registrar()
    [row] = desk.ask(ListFirms(status="waiting"), registrar).items
    assert (row.firm_id, row.registry) == (waiting, None)
    assert row.waiting_since is not None

    view = desk.ask(ApproveFirm(firm_id=waiting, note="Velkommen"), registrar)
    assert (view.status, view.waiting_since) == ("approved", None)
    assert [(person.email, person.roles) for person in view.people] == [
        (NORA, ["firm_admin", "applicant"])
    ]
    [told] = desk.told("firm_approved")
    assert (told["revision"], told["note"]) == (2, "Velkommen")
    assert len(told["administrators"]) == 1, "who registered it is told"
    again = desk.refused(ApproveFirm(firm_id=waiting), registrar)
    assert isinstance(again, FirmNotOpen)
    assert again.facts == {"status": "approved"}
    assert desk.ask(ListFirms(status="waiting"), registrar).items == []


def test_registrar_rejects_a_firm_with_a_reason(desk: Desk, waiting: str) -> None:
    no = RejectFirm(firm_id=waiting, reason="Foretaket er konkurs")
    view = desk.ask(no, desk.registrar())
    assert (view.status, view.reason) == ("rejected", "Foretaket er konkurs")
    [told] = desk.told("firm_rejected")
    assert told["reason"] == "Foretaket er konkurs"
    assert isinstance(desk.refused(no, desk.registrar()), FirmNotOpen)


def test_only_registrars_decide_on_firms(desk: Desk, waiting: str) -> None:
    for request in (
        ApproveFirm(firm_id=waiting),
        RejectFirm(firm_id=waiting, reason="Nei"),
        ListFirms(),
        GetFirm(firm_id=waiting),
    ):
        assert isinstance(desk.refused(request, CASEWORKER), RoleMissing)


def test_no_utility_sees_another_s_firms(desk: Desk, waiting: str) -> None:
    elsewhere = desk.registrar(TRAINING)
    assert desk.ask(ListFirms(), elsewhere).items == []
    for request in (
        ApproveFirm(firm_id=waiting),
        RejectFirm(firm_id=waiting, reason="Nei takk"),
        GetFirm(firm_id=waiting),
    ):
        assert isinstance(desk.refused(request, elsewhere), FirmNotFound)


def test_queue_is_paginated_oldest_first(desk: Desk) -> None:
    numbers = ["311153056", "312124718", "313264688", "314007913", "311183133"]
    for orgnr in numbers:
        desk.firm(orgnr, status="waiting")
        desk.later(1)
    registrar, cursor, seen = desk.registrar(), "", []
    for size in (2, 2, 1):
        page = desk.ask(ListFirms(status="waiting", cursor=cursor, limit=2), registrar)
        assert len(page.items) == size
        seen += [row.orgnr for row in page.items]
        cursor = page.next or ""
    assert seen == numbers
    assert cursor == ""


def test_a_firm_sees_itself_and_its_administrators_see_its_people(desk: Desk) -> None:
    firm_id = desk.firm()
    other = desk.firm(OTHER_ORGNR)
    desk.person()
    desk.person("les@muffe.example", mobile="+4799900002", firm_roles=("reader",), name="Les Ar")
    admin = desk.actor(desk.log_in())
    reader = desk.actor(desk.log_in("les@muffe.example", "+4799900002"))
    assert len(desk.ask(GetFirm(firm_id=firm_id), admin).people) == 2
    assert desk.ask(GetFirm(firm_id=firm_id), reader).people == []
    assert isinstance(desk.refused(GetFirm(firm_id=other), admin), FirmNotFound)


def test_case_handlers_can_get_the_firms_contact_details(desk: Desk, waiting: str) -> None:
    registrar = desk.registrar()
    known = desk.ask(ApproveFirm(firm_id=waiting), registrar)
    [person_id] = desk.told("firm_approved")[0]["administrators"]
    person = GetContact(firm_id=waiting, person_id=person_id)
    caseworker = CASEWORKER.model_copy(update={"utility": registrar.utility})
    found = desk.ask(person, caseworker)
    assert (found.name, found.email) == (known.people[0].name, NORA)
    gone = desk.ask(GetContact(firm_id=waiting, person_id="sluttet"), caseworker)
    assert (gone.name, gone.phone, gone.email) == ("", known.phone, known.emails.post)
    assert isinstance(desk.refused(person, registrar), RoleMissing)
    elsewhere = caseworker.model_copy(update={"utility": TRAINING})
    assert isinstance(desk.refused(person, elsewhere), FirmNotFound)
