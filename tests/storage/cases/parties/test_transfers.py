"""Case transfers under both policies, access afterwards, renames and mergers."""

from __future__ import annotations

from typing import Any

import pytest
from sqlalchemy import select

from services.cases.contract.operations.dialogue import ListMessages, SendMessage
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    EndParty,
    InviteParty,
    ListFormerCases,
    TakeContact,
    TransferCase,
)
from services.cases.contract.operations.reading import GetCase, GetTimeline, ListCases
from services.cases.contract.operations.rules import GetRules, SetRules
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.parties import Confirmation
from services.chassis.db import audit
from services.chassis.db.tables import Audit
from services.chassis.db.transaction import begin
from services.identity.contract.events.firms import FirmChanged, FirmMerged
from services.identity.contract.events.people import PersonChanged
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_parties import (
    EMAILS,
    ORGNR,
    PRO,
    SYSTEM_OF_BERGEN,
    THIRD,
    joined,
    know,
    listed,
)
from tests.storage.cases.people import (
    ADMINISTRATOR,
    BERGEN,
    CASEWORKER,
    FIRM,
    OTHER_STAFF,
    SYSTEM,
    TRAINING,
)

BOTH_SAID = [
    Confirmation(side="former", by="Nora Muffe", how="email"),
    Confirmation(side="new", by="Stig Sluk", how="phone"),
]


def transfer(case: CaseView, **fields: Any) -> TransferCase:
    facts = {"orgnr": ORGNR, "reason": "Muffe har gitt fra seg jobben", "confirmations": BOTH_SAID}
    return TransferCase(case_id=case.case_id, **{**facts, **fields})


def transferred(driver: Driver) -> CaseView:
    """Create a case with messages and transfer it from Muffe to Sluk."""
    case = driver.assigned()
    know(driver)
    driver.request(SendMessage(case_id=case.case_id, text="Vi starter mandag"), FIRM)
    driver.request(transfer(case), CASEWORKER)
    return case


def test_new_firm_gets_the_case_and_the_former_keeps_its_earlier_view(driver: Driver) -> None:
    case = transferred(driver)
    driver.later(minutes=5)
    now = driver.look(case, PRO)
    assert (now.firm.name, now.standing, now.contact) == ("Sluk AS", "applicant", None)
    assert now.values == case.values
    driver.request(SendMessage(case_id=case.case_id, text="Vi tok over"), PRO)
    driver.request(WithdrawCase(case_id=case.case_id), PRO)

    then = driver.look(case, FIRM)
    assert (then.status, then.firm.name, then.standing) == ("in_progress", "Muffe Rør AS", "former")
    assert (then.actions, then.former_until is not None) == ([], True)
    steps = [
        entry.action for entry in driver.request(GetTimeline(case_id=case.case_id), FIRM).items
    ]
    assert (steps[-1], "withdraw" in steps) == ("transfer", False)
    assert driver.refused(ListMessages(case_id=case.case_id), FIRM).code == "CaseNotFound"
    assert driver.refused(WithdrawCase(case_id=case.case_id), FIRM).code == "CaseNotFound"
    assert listed(driver, FIRM, shared=False) == listed(driver, FIRM, shared=True) == []
    assert [row.case_id for row in driver.request(ListFormerCases(), FIRM).items] == [case.case_id]
    assert listed(driver, PRO, shared=False) == [case.case_id]
    never_had = driver.submitted(actor=PRO)
    assert driver.refused(GetCase(case_id=never_had.case_id), FIRM).code == "CaseNotFound"
    for other in (THIRD, FIRM.model_copy(update={"utility": TRAINING})):
        assert driver.refused(GetCase(case_id=case.case_id), other).code == "CaseNotFound"
        assert driver.request(ListFormerCases(), other).items == []


def test_transfer_records_confirmations_reason_and_time(driver: Driver) -> None:
    case = transferred(driver)
    entry = driver.request(GetTimeline(case_id=case.case_id), CASEWORKER).items[-1]
    assert (entry.action, entry.by) == ("transfer", "Signe Saker")
    assert (entry.facts["from"], entry.facts["to"]) == ("Muffe Rør AS", "Sluk AS")
    assert [output["by"] for output in entry.facts["confirmations"]] == ["Nora Muffe", "Stig Sluk"]
    (reported,) = driver.published("firm_changed_on_case")
    assert (reported["firm"]["firm_id"], reported["former"]["firm_id"]) == ("sluk", "muffe")
    assert (reported["previous_firms"], reported["parties"], reported["contact"]) == (
        ["muffe"],
        {},
        None,
    )
    with begin(SYSTEM) as work:
        chain = f"case:{case.case_id}"
        tags = work.session.scalars(select(Audit.tag).where(Audit.chain == chain)).all()
        assert "firm_changed_on_case.v1" in tags
        assert audit.breaks(work.session, chain) == []


def test_a_firm_on_the_case_may_take_it_over_and_give_it_back(driver: Driver) -> None:
    case = driver.assigned()
    joined(driver, case)
    know(driver, "muffe", FIRM.firm_orgnr, name="Muffe Rør AS")
    assert driver.request(transfer(case), CASEWORKER).parties[1:] == []
    driver.request(transfer(case, orgnr=FIRM.firm_orgnr), CASEWORKER)
    assert driver.look(case, FIRM).standing == "applicant"
    assert driver.look(case, PRO).standing == "former"
    assert driver.request(ListFormerCases(), FIRM).items == []
    assert driver.request(TakeContact(case_id=case.case_id), FIRM).contact is not None


@pytest.mark.parametrize("missing", ["former", "new"])
def test_both_firms_must_confirm(driver: Driver, missing: str) -> None:
    case = driver.assigned()
    know(driver)
    one = [output for output in BOTH_SAID if output.side != missing]
    refusal = driver.refused(transfer(case, confirmations=one), CASEWORKER)
    assert (refusal.code, refusal.facts) == ("ConfirmationMissing", {"missing": [missing]})
    assert driver.look(case, FIRM).standing == "applicant"


def test_transfer_needs_an_eligible_firm_and_the_right_role(driver: Driver) -> None:
    case = driver.assigned()
    assert driver.refused(transfer(case), CASEWORKER).facts == {"reason": "unknown"}
    know(driver, professions=["entreprenor"])
    assert driver.refused(transfer(case), CASEWORKER).facts == {"reason": "profession"}
    know(driver, "muffe", FIRM.firm_orgnr)
    same = transfer(case, orgnr=FIRM.firm_orgnr)
    assert driver.refused(same, CASEWORKER).facts == {"reason": "applicant"}
    assert driver.refused(transfer(case), ADMINISTRATOR).code == "RoleMissing"
    assert driver.refused(transfer(case), OTHER_STAFF).code == "CaseNotFound"
    driver.request(WithdrawCase(case_id=case.case_id), FIRM)
    assert driver.refused(transfer(case), CASEWORKER).code == "ActionNotOpen"


def test_new_application_policy_gives_the_new_firm_a_draft(driver: Driver) -> None:
    driver.request(SetRules(transfer="new_application"), ADMINISTRATOR)
    case = driver.assigned()
    know(driver)
    after = driver.request(transfer(case, confirmations=[]), CASEWORKER)
    assert (after.firm.firm_id, after.status) == ("muffe", "in_progress"), "the old case stays"
    (reported,) = driver.published("new_application_needed")
    (row,) = driver.request(ListCases(), PRO).items
    draft = driver.look(after.model_copy(update={"case_id": row.case_id}), PRO)
    assert (reported["new_case_id"], reported["taken_by"]["name"]) == (draft.case_id, "Sluk AS")
    assert (draft.status, draft.continues and draft.continues.number) == ("draft", case.number)
    assert draft.values["description"] == case.values["description"]
    assert "pipe_map" not in draft.values, "files are the firm's own that sent them"
    assert driver.refused(GetCase(case_id=case.case_id), PRO).code == "CaseNotFound"
    assert driver.refused(SubmitCase(case_id=draft.case_id), PRO).code == "FormIncomplete"
    [requested] = driver.noted(case, "ask_for_new_application", CASEWORKER)
    assert (requested["to"], requested["case_id"]) == ("Sluk AS", draft.case_id)


def test_only_an_administrator_can_set_the_transfer_policy(driver: Driver) -> None:
    assert driver.request(GetRules(utility=BERGEN)).transfer == "confirmed"
    assert driver.refused(SetRules(transfer="new_application"), CASEWORKER).code == "RoleMissing"
    driver.request(SetRules(transfer="new_application"), ADMINISTRATOR)
    assert driver.request(GetRules(utility=BERGEN)).transfer == "new_application"
    assert driver.request(GetRules(utility=TRAINING)).transfer == "confirmed"


def test_new_firm_name_and_orgnr_apply_to_open_cases_only(driver: Driver) -> None:
    running, ended = driver.assigned(), driver.assigned()
    driver.request(WithdrawCase(case_id=ended.case_id), FIRM)
    changed = {
        "revision": 3,
        "name": "Muffe og Kran AS",
        "orgnr": "314159209",
        "status": "approved",
        "professions": ["rorlegger"],
    }
    event = FirmChanged(firm_id="muffe", emails=EMAILS, **changed)
    driver.consume(event, SYSTEM_OF_BERGEN)
    driver.consume(event, SYSTEM_OF_BERGEN)
    assert driver.look(running).firm.name == "Muffe og Kran AS"
    assert driver.look(running).firm.orgnr == "314159209"
    assert driver.look(ended).firm.name == "Muffe Rør AS"
    entries = driver.request(GetTimeline(case_id=running.case_id), FIRM).items
    (renamed,) = [entry for entry in entries if entry.action == "firm_renamed"]
    assert renamed.facts["from"]["name"] == "Muffe Rør AS"


def person(person_id: str, name: str, revision: int, **fields: Any) -> PersonChanged:
    facts = {"email": "p@x.example", "mobile": None, "language": "nb", "firm_ids": []}
    staff = {"staff_of": [BERGEN], "staff_roles": ["caseworker"]}
    return PersonChanged(
        person_id=person_id, name=name, revision=revision, **{**facts, **staff, **fields}
    )


def test_renamed_people_are_updated_and_a_leavers_cases_are_unassigned(driver: Driver) -> None:
    case = driver.assigned()
    driver.consume(
        person(
            "nora",
            "Nora Rør",
            2,
            staff_of=[],
            firms=[{"firm_id": FIRM.firm_id, "utility": BERGEN, "roles": ["applicant"]}],
        )
    )
    driver.consume(person("signe", "Signe Ny", 2))
    page = driver.look(case)
    assert (page.contact and page.contact.name, page.caseworker and page.caseworker.name) == (
        "Nora Rør",
        "Signe Ny",
    )
    driver.consume(person("signe", "Signe Ny", 3, active=False))
    assert driver.look(case).caseworker is None
    assert driver.published("case_assigned")[-1]["caseworker"] is None
    driver.consume(person("signe", "Signe Gammel", 1))
    assert driver.request(ListCases(assignee="none"), CASEWORKER).items[0].case_id == case.case_id


def test_merger_moves_the_firms_participation_in_other_cases(driver: Driver) -> None:
    case, lost = driver.assigned(), driver.assigned()
    joined(driver, case, "contribute")
    driver.request(transfer(lost), CASEWORKER)
    know(driver, "muffe", FIRM.firm_orgnr, name="Muffe Rør AS")
    driver.request(transfer(lost, orgnr=FIRM.firm_orgnr), CASEWORKER)
    merged = FirmMerged(
        firm_id="sluk", orgnr=ORGNR, name="Sluk AS", revision=9, into="tredje",
        into_name="Tredje AS", into_orgnr="314159209", language="nb", emails=EMAILS,
    )  # fmt: skip
    driver.consume(merged, SYSTEM_OF_BERGEN)
    assert driver.look(case, THIRD).standing == "contribute"
    assert driver.look(lost, THIRD).standing == "former"
    assert [row.case_id for row in driver.request(ListFormerCases(), THIRD).items] == [lost.case_id]
    for gone in (case, lost):
        assert driver.refused(GetCase(case_id=gone.case_id), PRO).code == "CaseNotFound"
    assert driver.published("firm_replaced")[-1]["parties"] == {"tredje": "contribute"}
    [merger] = driver.noted(case, "firm_merged")
    assert (merger["from"], merger["to"]["name"]) == ("Sluk AS", "Tredje AS")


def test_merger_ignores_other_firms_and_ended_participation(driver: Driver) -> None:
    case, lost = driver.assigned(), driver.assigned()
    fourth = FIRM.model_copy(update={"user_id": "frida", "firm_id": "fjerde"})
    know(driver, "fjerde", "313264688", name="Fjerde AS")
    know(driver, "muffe", FIRM.firm_orgnr, name="Muffe Rør AS")
    invitation = InviteParty(case_id=lost.case_id, orgnr="313264688", role="UTF")
    party_id = driver.request(invitation, FIRM).parties[-1].party_id or ""
    driver.request(AnswerInvitation(party_id=party_id, accept=True), fourth)
    for each in (case, lost):
        driver.request(EndParty(party_id=joined(driver, each)), FIRM)
    driver.request(transfer(lost), CASEWORKER)
    untouched = driver.look(case)
    merged = FirmMerged(
        firm_id="sluk", orgnr=ORGNR, name="Sluk AS", revision=9, into="tredje",
        into_name="Tredje AS", into_orgnr="314159209", language="nb", emails=EMAILS,
    )  # fmt: skip
    driver.consume(merged, SYSTEM_OF_BERGEN)
    standings = [driver.look(lost, firm).standing for firm in (THIRD, fourth, FIRM)]
    assert standings == ["applicant", "read", "former"]
    assert len(driver.noted(lost, "firm_merged", THIRD)) == 1
    assert driver.look(case) == untouched
    assert driver.refused(GetCase(case_id=case.case_id), THIRD).code == "CaseNotFound"
    assert driver.run_task("update_cases") == 0
