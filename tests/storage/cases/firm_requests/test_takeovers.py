"""Requests to take over another firm's case."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.firm_requests import (
    AnswerTakeover,
    ListFirmRequests,
    RequestTakeover,
    WithdrawFirmRequest,
)
from services.cases.contract.operations.privacy import ListActivity
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.types.case import CaseView
from services.cases.firm_requests.rules import MAX_ATTEMPTS
from tests.storage.cases.desk import Desk
from tests.storage.cases.parties.test_parties import PRO, PRO_READER, THIRD, know
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, READER


@pytest.fixture
def case(desk: Desk) -> CaseView:
    """Muffe's case at Storgata 1 (164/123) for Per Eier. Sluk is an approved firm."""
    know(desk)
    return desk.assigned(owner_kind="person", owner_name="Per Eier")


def takeover(number: str | None, proof: str = "Storgata 1") -> RequestTakeover:
    return RequestTakeover(number=number or "", proof=proof, reason="Kunden har byttet rørlegger")


def ask(desk: Desk, case: CaseView) -> str:
    return desk.ask(takeover(case.number), PRO).firm_request_id


def consent(request_id: str) -> AnswerTakeover:
    return AnswerTakeover(firm_request_id=request_id, consent=True)


@pytest.mark.parametrize(
    "proof", ["storgata  1, Bergen", "gnr. 164 bnr. 123", "164/123", "per eier"]
)
def test_request_shows_nothing_of_the_case(desk: Desk, case: CaseView, proof: str) -> None:
    asked = desk.ask(takeover(str(case.number).lower(), proof), PRO)
    assert (asked.state, asked.case_id, asked.place) == ("waiting", None, "")
    assert desk.ask(ListFirmRequests(), PRO).items == [asked]
    assert desk.ask(ListActivity(), PRO).items == []
    assert desk.refused(GetCase(case_id=case.case_id), PRO).code == "CaseNotFound"
    assert desk.ask(ListFirmRequests(), FIRM).items[0].case_id == case.case_id


def test_consent_transfers_the_case_with_both_confirmations(desk: Desk, case: CaseView) -> None:
    desk.ask(consent(ask(desk, case)), FIRM)
    assert (desk.look(case, PRO).standing, desk.look(case).standing) == ("applicant", "former")
    [transfer] = desk.noted(case, "transfer", CASEWORKER)
    assert [(each["side"], each["how"]) for each in transfer["confirmations"]] == [
        ("former", "portal"),
        ("new", "portal"),
    ]
    assert desk.ask(ListFirmRequests(), PRO).items[0].case_id == case.case_id


def test_consent_starts_a_new_application_if_the_utility_requires_one(
    desk: Desk, case: CaseView
) -> None:
    desk.ask(SetRules(transfer="new_application"), ADMINISTRATOR)
    desk.ask(consent(ask(desk, case)), FIRM)
    [needed] = desk.told("new_application_needed")
    assert desk.ask(GetCase(case_id=needed["new_case_id"]), PRO).status == "draft"
    assert desk.look(case).standing == "applicant"


def test_wrong_guesses_look_alike_and_are_limited(desk: Desk, case: CaseView) -> None:
    ended = desk.ask(WithdrawCase(case_id=desk.submitted().case_id), FIRM)
    guesses = [takeover("VA-2001-000001"), takeover(ended.number), takeover(case.number, "...")]
    guesses += [takeover(case.number, f"Storgata 1{n}") for n in range(MAX_ATTEMPTS - 3)]
    first, *others = (desk.refused(each, PRO) for each in guesses)
    assert first.code == "NoMatchingCase"
    assert all(each.on_the_wire() == first.on_the_wire() for each in others)
    assert desk.refused(takeover(case.number), PRO).code == "TooManyTakeovers"
    desk.later(hours=25)
    assert desk.ask(takeover(case.number), PRO).state == "waiting"


def test_declined_request_cannot_be_repeated_at_once(desk: Desk, case: CaseView) -> None:
    request_id = ask(desk, case)
    desk.ask(AnswerTakeover(firm_request_id=request_id, consent=False, reason="Nei"), FIRM)
    assert desk.ask(ListFirmRequests(), PRO).items[0].answer == "Nei"
    assert desk.refused(takeover(case.number), PRO).code == "AlreadyRequested"
    assert desk.refused(consent(request_id), FIRM).code == "FirmRequestSettled"


def test_request_can_be_withdrawn_and_expires(desk: Desk, case: CaseView) -> None:
    desk.ask(WithdrawFirmRequest(firm_request_id=ask(desk, case)), PRO)
    second = ask(desk, case)
    desk.later(days=15)
    assert desk.refused(consent(second), FIRM).code == "FirmRequestSettled"
    assert desk.swept("expire_requests") == 1
    assert [each["settled"] for each in desk.told("takeover_settled")] == ["withdrawn", "expired"]


def test_only_the_applicants_writers_can_consent(desk: Desk, case: CaseView) -> None:
    assert desk.refused(takeover(case.number), PRO_READER).code == "RoleMissing"
    request_id = ask(desk, case)
    for other in (PRO, THIRD):
        assert desk.refused(consent(request_id), other).code == "FirmRequestNotFound"
    assert desk.refused(consent(request_id), READER).code == "RoleMissing"
    withdraw = WithdrawFirmRequest(firm_request_id=request_id)
    assert desk.refused(withdraw, FIRM).code == "FirmRequestNotFound"


def test_eligibility_is_checked_when_asking_and_when_consenting(desk: Desk, case: CaseView) -> None:
    request_id = ask(desk, case)
    know(desk, revision=2, professions=[])
    assert desk.refused(consent(request_id), FIRM).code == "FirmCannotTakePart"
    assert desk.refused(takeover(case.number), PRO).code == "FirmCannotTakePart"
    assert desk.look(case).requests[0].state == "waiting"
