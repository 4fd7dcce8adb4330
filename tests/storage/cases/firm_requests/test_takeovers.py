"""Requests to take over another firm's case."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.firm_requests import (
    AnswerTakeover,
    AnswerTimeRequest,
    ListFirmRequests,
    ListTimeRequests,
    RequestTakeover,
    WithdrawFirmRequest,
)
from services.cases.contract.operations.privacy import ListActivity
from services.cases.contract.operations.queue import GetQueueCounts
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.types.case import CaseView
from services.cases.firm_requests.rules import MAX_ATTEMPTS
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.parties.test_parties import PRO, PRO_READER, THIRD, know
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, READER


@pytest.fixture
def case(driver: Driver) -> CaseView:
    """Muffe's case at Storgata 1 (164/123) for Per Eier. Sluk is an approved firm."""
    know(driver)
    return driver.assigned(owner_kind="person", owner_name="Per Eier")


def takeover(number: str | None, proof: str = "Storgata 1") -> RequestTakeover:
    return RequestTakeover(number=number or "", proof=proof, reason="Kunden har byttet rørlegger")


def send_takeover(driver: Driver, case: CaseView) -> str:
    return driver.request(takeover(case.number), PRO).firm_request_id


def consent(request_id: str) -> AnswerTakeover:
    return AnswerTakeover(firm_request_id=request_id, consent=True)


@pytest.mark.parametrize(
    "proof", ["storgata  1, Bergen", "gnr. 164 bnr. 123", "164/123", "per eier"]
)
def test_request_shows_nothing_of_the_case(driver: Driver, case: CaseView, proof: str) -> None:
    requested = driver.request(takeover(str(case.number).lower(), proof), PRO)
    assert (requested.state, requested.case_id, requested.place) == ("waiting", None, "")
    assert driver.request(ListFirmRequests(), PRO).items == [requested]
    assert driver.request(ListActivity(), PRO).items == []
    assert driver.refused(GetCase(case_id=case.case_id), PRO).code == "CaseNotFound"
    assert driver.request(ListFirmRequests(), FIRM).items[0].case_id == case.case_id


def test_consent_transfers_the_case_with_both_confirmations(driver: Driver, case: CaseView) -> None:
    driver.request(consent(send_takeover(driver, case)), FIRM)
    assert (driver.look(case, PRO).standing, driver.look(case).standing) == ("applicant", "former")
    [transfer] = driver.noted(case, "transfer", CASEWORKER)
    assert [(each["side"], each["how"]) for each in transfer["confirmations"]] == [
        ("former", "portal"),
        ("new", "portal"),
    ]
    assert driver.request(ListFirmRequests(), PRO).items[0].case_id == case.case_id


def test_consent_starts_a_new_application_if_the_utility_requires_one(
    driver: Driver, case: CaseView
) -> None:
    driver.request(SetRules(transfer="new_application"), ADMINISTRATOR)
    driver.request(consent(send_takeover(driver, case)), FIRM)
    [needed] = driver.published("new_application_needed")
    assert driver.request(GetCase(case_id=needed["new_case_id"]), PRO).status == "draft"
    assert driver.look(case).standing == "applicant"


def test_wrong_guesses_look_alike_and_are_limited(driver: Driver, case: CaseView) -> None:
    ended = driver.request(WithdrawCase(case_id=driver.submitted().case_id), FIRM)
    guesses = [takeover("VA-2001-000001"), takeover(ended.number), takeover(case.number, "...")]
    guesses += [takeover(case.number, f"Storgata 1{n}") for n in range(MAX_ATTEMPTS - 3)]
    first, *others = (driver.refused(each, PRO) for each in guesses)
    assert first.code == "NoMatchingCase"
    assert all(each.on_the_wire() == first.on_the_wire() for each in others)
    driver.later(hours=23)
    driver.run_task("expire_requests")
    assert driver.refused(takeover(case.number), PRO).code == "TooManyTakeovers"
    driver.later(hours=2)
    assert driver.request(takeover(case.number), PRO).state == "waiting"


def test_declined_request_cannot_be_repeated_at_once(driver: Driver, case: CaseView) -> None:
    request_id = send_takeover(driver, case)
    driver.request(AnswerTakeover(firm_request_id=request_id, consent=False, reason="Nei"), FIRM)
    assert driver.request(ListFirmRequests(), PRO).items[0].answer == "Nei"
    assert driver.refused(takeover(case.number), PRO).code == "AlreadyRequested"
    assert driver.refused(consent(request_id), FIRM).code == "FirmRequestSettled"
    assert driver.noted(case, "takeover_refused") == [{"firm": "Sluk AS"}]
    driver.later(days=15)
    assert driver.request(takeover(case.number), PRO).state == "waiting"


def test_request_can_be_withdrawn_and_expires(driver: Driver, case: CaseView) -> None:
    driver.request(WithdrawFirmRequest(firm_request_id=send_takeover(driver, case)), PRO)
    second = send_takeover(driver, case)
    driver.later(days=15)
    assert driver.refused(consent(second), FIRM).code == "FirmRequestSettled"
    assert driver.run_task("expire_requests") == 1
    assert [each["settled"] for each in driver.published("takeover_settled")] == [
        "withdrawn",
        "expired",
    ]


def test_only_the_applicants_writers_can_consent(driver: Driver, case: CaseView) -> None:
    assert driver.refused(takeover(case.number), PRO_READER).code == "RoleMissing"
    request_id = send_takeover(driver, case)
    for other in (PRO, THIRD):
        assert driver.refused(consent(request_id), other).code == "FirmRequestNotFound"
    assert driver.refused(consent(request_id), READER).code == "RoleMissing"
    withdraw = WithdrawFirmRequest(firm_request_id=request_id)
    assert driver.refused(withdraw, FIRM).code == "FirmRequestNotFound"


def test_eligibility_is_checked_when_asking_and_when_consenting(
    driver: Driver, case: CaseView
) -> None:
    request_id = send_takeover(driver, case)
    know(driver, revision=2, professions=[])
    assert driver.refused(consent(request_id), FIRM).code == "FirmCannotTakePart"
    assert driver.refused(takeover(case.number), PRO).code == "FirmCannotTakePart"
    assert driver.look(case).requests[0].state == "waiting"


def test_a_request_is_withdrawn_once_and_not_by_a_reader(driver, case):
    withdraw = WithdrawFirmRequest(firm_request_id=send_takeover(driver, case))
    assert len(driver.noted(case, "takeover_requested")) == 1
    reader = PRO.model_copy(update={"roles": frozenset({"reader"})})
    assert driver.refused(withdraw, reader).code == "RoleMissing"
    assert driver.request(withdraw, PRO).state == "withdrawn"
    assert driver.refused(withdraw, PRO).code == "FirmRequestSettled"


def test_two_firms_can_ask_for_the_same_case(driver: Driver, case: CaseView) -> None:
    send_takeover(driver, case)
    know(driver, "tredje", "314159209", name="Tredje AS")
    third = THIRD.model_copy(update={"firm_orgnr": "314159209"})
    assert driver.request(takeover(case.number), third).state == "waiting"


def test_a_takeover_is_not_treated_as_a_request_for_more_time(driver: Driver) -> None:
    know(driver)
    case = driver.asked()
    grant = AnswerTimeRequest(firm_request_id=send_takeover(driver, case), grant=True)
    assert driver.refused(grant, CASEWORKER).code == "FirmRequestNotFound"
    assert driver.request(ListTimeRequests(), CASEWORKER).items == []
    assert driver.request(GetQueueCounts(), CASEWORKER).time_requests == 0
    assert reasons(driver.look(case, CASEWORKER))["close_unanswered"] == "closing_not_announced"
