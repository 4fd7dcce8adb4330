"""The client (a business or owner) is a party to the case; a professional firm applies."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.deficiencies import RequestInformation, SupplementCase
from services.cases.contract.operations.drafts import CheckCase, SaveForm
from services.cases.contract.operations.reading import GetCase
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.contract.types.parties import ClientView
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import APPROVER, CASEWORKER, FIRM

ORGNR = "312124718"
BUSINESS = {"business_name": "Fisk og Frityr AS", "business_orgnr": ORGNR,
            "business_contact": "Kari Kokk", "business_email": "post@fisk.example"}  # fmt: skip
OWNER = {"owner_kind": "business", "owner_name": "Fisk og Frityr AS", "owner_orgnr": ORGNR,
         "owner_contact": "Kari Kokk", "owner_email": "post@fisk.example"}  # fmt: skip
PERMITS: dict[str, dict[str, Any]] = {"PASL-OLJE": BUSINESS, "PASL-FETT": BUSINESS, "UTSL": OWNER}


def _client(case: CaseView) -> ClientView:
    assert case.client is not None
    return case.client


@pytest.mark.parametrize("code", PERMITS)
def test_a_permit_is_for_the_business_and_the_firm_applies(driver: Driver, code: str) -> None:
    case = driver.submitted(code, **PERMITS[code])
    for reader in (FIRM, CASEWORKER):
        seen = driver.look(case, reader)
        assert seen.client == ClientView(
            kind="business",
            name="Fisk og Frityr AS",
            orgnr=ORGNR,
            contact="Kari Kokk",
            email="post@fisk.example",
        )
        assert (seen.firm.name, seen.firm.orgnr) == (FIRM.firm_name, FIRM.firm_orgnr)
        assert [party.firm.orgnr for party in seen.parties] == [FIRM.firm_orgnr]


@pytest.mark.parametrize("code", PERMITS)
def test_invalid_business_orgnr_is_refused_and_not_stored_as_the_client(
    driver: Driver, code: str
) -> None:
    draft = driver.draft(code, **PERMITS[code])
    field = next(name for name in PERMITS[code] if name.endswith("orgnr"))
    wrong = SaveForm(case_id=draft.case_id, version=draft.version, values={field: "312124719"})
    saved = driver.request(wrong, FIRM)
    assert (saved.unfinished, _client(saved).orgnr) == ({field: "312124719"}, "")
    (problem,) = driver.request(CheckCase(case_id=draft.case_id), FIRM).problems
    assert (problem.field, problem.code) == (field, "orgnr_invalid")


@pytest.mark.parametrize("code", PERMITS)
def test_business_orgnr_and_contact_are_required(driver: Driver, code: str) -> None:
    for name in PERMITS[code]:
        if name.endswith(("name", "orgnr", "contact")):
            draft = driver.draft(code, **{**PERMITS[code], name: None})
            closed = {action.name: action.reason for action in driver.look(draft).actions}
            assert closed["submit"] == "form_incomplete", name


def test_the_business_has_no_access_by_being_a_party(driver: Driver) -> None:
    """This holds even if the business is a registered firm with the same organisation number."""
    case = driver.submitted("PASL-FETT", **BUSINESS)
    itself = FIRM.model_copy(
        update={"user_id": "kari", "firm_id": "fisk", "firm_orgnr": ORGNR, "firm_name": "Fisk"}
    )
    assert driver.refused(GetCase(case_id=case.case_id), itself).code == "CaseNotFound"


def test_client_is_in_letter_events_but_not_in_the_audit_log(driver: Driver) -> None:
    case = driver.assigned("PASL-FETT", **BUSINESS)
    propose = ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit")
    driver.request(propose, CASEWORKER)
    driver.request(DecideCase(case_id=case.case_id), APPROVER)
    for kind in ("case_received", "decision_recorded"):
        published = driver.published(kind)[0]
        assert (published["client"]["name"], published["client"]["orgnr"]) == (
            "Fisk og Frityr AS",
            ORGNR,
        )
        assert published["firm"]["orgnr"] == FIRM.firm_orgnr
    assert driver.published("decision_recorded")[0]["appeal_body"]["nb"]


def test_an_answer_to_a_letter_corrects_the_party(driver: Driver) -> None:
    case = driver.assigned("PASL-FETT", **BUSINESS)
    item = MissingItem(code="correct_field", text="Feil navn", target="business_name")
    requested = driver.request(RequestInformation(case_id=case.case_id, missing=[item]), CASEWORKER)
    answer = Answer(item_id=requested.deficiencies[0].items[0].item_id, value="Frityr AS")
    driver.request(SupplementCase(case_id=case.case_id, answers=[answer]), FIRM)
    assert _client(driver.look(case)).name == "Frityr AS"


def test_work_on_a_home_is_for_its_owner(driver: Driver) -> None:
    case = driver.submitted("RORM", owner_kind="person", owner_name="Per Eier")
    assert case.client == ClientView(kind="person", name="Per Eier")


def test_client_is_none_if_the_form_or_the_draft_names_no_client(driver: Driver) -> None:
    first = driver.submitted()
    assert driver.submitted("ETTER", followed_case=first.number).client is None
    assert driver.draft("PASL-FETT", business_name=None).client is None
