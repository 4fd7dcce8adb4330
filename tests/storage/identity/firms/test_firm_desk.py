"""Registrar operations: suspend and reinstate firms, find duplicates and merge them."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, RoleMissing
from services.identity.contract.errors import FirmNotFound, FirmNotOpen, SameFirm, StepUpNeeded
from services.identity.contract.operations.api_keys import ListApiKeys
from services.identity.contract.operations.firms import (
    GetFirm,
    LiftSuspension,
    ListFirms,
    MergeFirm,
    SuspendFirm,
)
from services.identity.contract.types.registry import RegistryAnswer
from services.identity.firms.firm_record import apply_registry_answer
from tests.storage.identity.driver import BERGEN, NORA, ORGNR, OTHER_ORGNR, SYSTEM, TRAINING, Driver

ODD, ODDS_MOBILE = "odd@kobling.example", "+4799900005"
CASEWORKER = Actor(
    audience="operator", user_id="s", utility=BERGEN, roles=frozenset({"caseworker"})
)


@pytest.fixture
def registrar(driver: Driver) -> Actor:
    return driver.stepped_up_registrar()


def test_suspended_firm_keeps_read_access_and_can_be_reinstated(
    driver: Driver, registrar: Actor
) -> None:
    firm_id = driver.firm()
    driver.person()
    session = driver.log_in()
    assert driver.actor(session).firm_approved

    view = driver.request(SuspendFirm(firm_id=firm_id, reason="Ubetalte gebyr"), registrar)
    assert (view.status, view.reason) == ("suspended", "Ubetalte gebyr")
    nora = driver.actor(session)
    assert not nora.firm_approved
    assert driver.request(GetFirm(firm_id=firm_id), nora).reason == "Ubetalte gebyr"
    [reported] = driver.published("firm_suspended")
    assert (reported["reason"], reported["emails"]["post"]) == (
        "Ubetalte gebyr",
        "post@muffe.example",
    )
    again = driver.refused(SuspendFirm(firm_id=firm_id, reason="Igjen"), registrar)
    assert isinstance(again, FirmNotOpen)

    lifted = driver.request(LiftSuspension(firm_id=firm_id), registrar)
    assert (lifted.status, lifted.reason) == ("approved", "")
    assert driver.actor(session).firm_approved
    assert driver.published("suspension_lifted")[0]["revision"] > reported["revision"]
    assert isinstance(driver.refused(LiftSuspension(firm_id=firm_id), registrar), FirmNotOpen)


def test_suspending_and_merging_require_the_role_and_recent_step_up(
    driver: Driver, registrar: Actor
) -> None:
    one, other = driver.firm(), driver.firm(OTHER_ORGNR)
    stop, merge = SuspendFirm(firm_id=one, reason="Nei"), MergeFirm(firm_id=one, into=other)
    for request in (stop, merge, LiftSuspension(firm_id=one)):
        assert isinstance(driver.refused(request, CASEWORKER), RoleMissing)
    driver.later(601)
    for request in (stop, merge):
        assert isinstance(driver.refused(request, registrar), StepUpNeeded)


def test_the_list_is_searched_by_name_and_number(driver: Driver) -> None:
    driver.firm(firm={"name": "Østre Rør AS"})
    driver.firm(OTHER_ORGNR, firm={"name": "Kobling AS"})
    for q, names in (
        ("ostre", ["Østre Rør AS"]),
        ("312 124", ["Kobling AS"]),
        ("%", []),
        ("zz", []),
    ):
        found = driver.request(ListFirms(q=q), driver.registrar()).items
        assert [row.name for row in found] == names, q


def test_possible_duplicates_are_shown_only_to_the_registrar(driver: Driver) -> None:
    firm_id = driver.firm(firm={"name": "Muffe og Kran AS"})
    driver.firm(OTHER_ORGNR, firm={"name": "Muffe & Kran A/S"})
    driver.firm("313264688", firm={"name": "Vannplan Rådgivning AS"})
    [hint] = driver.request(GetFirm(firm_id=firm_id), driver.registrar()).similar
    assert (hint.name, hint.alike) == ("Muffe & Kran A/S", ["name"])
    driver.person()
    assert driver.request(GetFirm(firm_id=firm_id), driver.actor(driver.log_in())).similar == []


def test_merge_moves_people_rights_and_sessions_to_the_surviving_firm(
    driver: Driver, registrar: Actor
) -> None:
    gone, into = driver.firm(), driver.firm(OTHER_ORGNR, firm={"name": "Kobling AS"})
    elsewhere = driver.firm(utility=TRAINING)
    driver.person()
    driver.person(ODD, mobile=ODDS_MOBILE, orgnr=ORGNR, firm_roles=("reader",), name="Odd")
    driver.person(ODD, mobile=ODDS_MOBILE, orgnr=OTHER_ORGNR, firm_roles=("applicant",), name="Odd")
    session = driver.log_in()
    changes = len(driver.published("firm_changed"))

    view = driver.request(MergeFirm(firm_id=gone, into=into), registrar)
    assert view.firm_id == into
    assert {person.email: person.roles for person in view.people} == {
        NORA: ["firm_admin"],
        ODD: ["applicant", "reader"],
    }
    nora = driver.actor(session)
    assert (nora.firm_id, nora.firm_name, nora.has("firm_admin")) == (into, "Kobling AS", True)
    assert driver.request(ListApiKeys(), nora).items == []
    [reported] = driver.published("firm_merged")
    assert (reported["firm_id"], reported["into"], reported["into_name"]) == (
        gone,
        into,
        "Kobling AS",
    )
    assert [each["firm_id"] for each in driver.published("firm_changed")[changes:]] == [into]
    moved = driver.published("person_changed")[-1]
    assert gone not in [place["firm_id"] for place in moved["firms"] if place["utility"] == BERGEN]

    former = driver.request(GetFirm(firm_id=gone), registrar)
    assert (former.status, former.merged_into, former.people) == ("merged", into, [])
    there = driver.request(GetFirm(firm_id=elsewhere), driver.registrar(TRAINING))
    assert there.status == "approved", "another utility decides for itself"


def test_firm_is_merged_once_and_only_within_the_utility(driver: Driver, registrar: Actor) -> None:
    gone, into = driver.firm(), driver.firm(OTHER_ORGNR)
    elsewhere = driver.firm("313264688", TRAINING)
    assert isinstance(driver.refused(MergeFirm(firm_id=gone, into=gone), registrar), SameFirm)
    outsider = MergeFirm(firm_id=gone, into=elsewhere)
    assert isinstance(driver.refused(outsider, registrar), FirmNotFound)
    driver.request(SuspendFirm(firm_id=into, reason="Konkurs"), registrar)
    stopped = driver.refused(MergeFirm(firm_id=gone, into=into), registrar)
    assert stopped.facts == {"status": "suspended"}
    driver.request(LiftSuspension(firm_id=into), registrar)
    driver.request(MergeFirm(firm_id=gone, into=into), registrar)
    for request in (MergeFirm(firm_id=gone, into=into), MergeFirm(firm_id=into, into=gone)):
        refused = driver.refused(request, registrar)
        assert isinstance(refused, FirmNotOpen)
        assert refused.facts == {"status": "merged"}
    assert len(driver.published("firm_merged")) == 1


def test_shared_address_or_main_unit_marks_a_possible_duplicate(driver: Driver) -> None:
    house, branch, head = "311153056", "312124718", "313264688"
    for orgnr, name in ((house, "Muffe AS"), (branch, "Kobling AS"), (head, "Grøft SA")):
        driver.firm(orgnr, firm={"name": name})
    for orgnr, address, main in (
        (house, "Trestien 4, 5003 BERGEN", ""),
        (branch, "TRESTIEN 4, 5003 Bergen", head),
        (head, "Vassvegen 19, 5700 VOSS", ""),
    ):
        answer = RegistryAnswer(
            source="enhetsregisteret", found=True, orgnr=orgnr, address=address, main_orgnr=main
        )
        with begin(SYSTEM) as work:
            apply_registry_answer(work, answer)

    def hints(orgnr: str) -> list[tuple[str, list[str]]]:
        [row] = driver.request(ListFirms(q=orgnr), driver.registrar()).items
        page = driver.request(GetFirm(firm_id=row.firm_id), driver.registrar())
        return [(hint.name, list(hint.alike)) for hint in page.similar]

    assert hints(house) == [("Kobling AS", ["address"])]
    assert hints(branch) == [("Grøft SA", ["main_unit"]), ("Muffe AS", ["address"])]
    assert hints(head) == [("Kobling AS", ["main_unit"])]
