"""Statements, discharge applications, hidden answers and withdrawal."""

from __future__ import annotations

from services.cases.contract.operations.decisions import AnswerStatement, ProposeDecision
from services.cases.contract.operations.drafts import CheckCase, WithdrawCase
from services.cases.contract.operations.reading import ListCases
from services.chassis.clock import OSLO
from services.chassis.norway import add_weeks
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.people import CASEWORKER, FIRM


def test_a_statement_is_given_without_approval_or_appeal(driver: Driver) -> None:
    case = driver.assigned("FORH")
    assert "propose_decision" not in reasons(case)
    refusal = driver.refused(
        ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit"), CASEWORKER
    )
    assert refusal.code == "ActionNotOpen"
    answer = AnswerStatement(case_id=case.case_id, text="Kan bygges.", conditions=["Fordrøyning"])
    driver.request(answer, CASEWORKER)
    seen = driver.look(case)
    assert (seen.status, seen.waiting_on) == ("statement_given", "nobody")
    assert seen.decision is not None
    assert (seen.decision.outcome, seen.decision.appeal_until) == ("statement", None)
    published = driver.published("statement_given")[0]
    assert (published["text"], published["given_by"]["name"]) == ("Kan bygges.", CASEWORKER.name)


def test_a_notice_cannot_be_answered_with_a_statement(driver: Driver) -> None:
    case = driver.assigned("RORM")
    refusal = driver.refused(AnswerStatement(case_id=case.case_id, text="Kan bygges."), CASEWORKER)
    assert refusal.code == "ActionNotOpen"


def test_a_discharge_permit_takes_six_weeks(driver: Driver) -> None:
    case = driver.submitted("PASL-FETT")
    assert case.received_at is not None
    assert case.expected_by is not None
    received = case.received_at.astimezone(OSLO).date()
    assert case.expected_by.astimezone(OSLO).date() > add_weeks(received, 6)
    assert case.values["business_orgnr"] == "312124718"
    assert case.values["separator_size"] == 4.0


def test_hidden_answers_are_dropped_on_submission(driver: Driver) -> None:
    draft = driver.draft("PASL-FETT", plan_inside=["plan.pdf"], kitchen_kind_other="Pølsebod")
    assert "plan_inside" in draft.values, "a draft forgets nothing"
    assert driver.request(CheckCase(case_id=draft.case_id), FIRM).complete
    case = driver.submitted("PASL-FETT", kitchen_kind_other="Pølsebod")
    assert not {"plan_inside", "kitchen_kind_other"} & set(case.values)


def test_conditionally_required_field_is_missing_until_answered(driver: Driver) -> None:
    draft = driver.draft("PASL-FETT", placement="inside")
    check = driver.request(CheckCase(case_id=draft.case_id), FIRM)
    assert [(p.field, p.code, p.step) for p in check.problems] == [
        ("plan_inside", "required", "attachments")
    ]
    assert check.steps_complete == ["property", "work", "parties"]


def test_withdrawn_draft_is_invisible_to_the_utility(driver: Driver) -> None:
    draft = driver.draft()
    gone = driver.request(WithdrawCase(case_id=draft.case_id), FIRM)
    assert (gone.status, gone.waiting_on) == ("withdrawn", "nobody")
    assert driver.request(ListCases(), CASEWORKER).items == []


def test_withdrawing_a_case_closes_its_open_letter(driver: Driver) -> None:
    case = driver.asked("Mangler kart")
    gone = driver.request(WithdrawCase(case_id=case.case_id, reason="Ombestemt"), FIRM)
    assert (gone.status, gone.due_at, gone.expected_by) == ("withdrawn", None, None)
    assert gone.deficiencies[0].items[0].state == "cancelled"
    assert driver.published("case_withdrawn")
    again = driver.refused(WithdrawCase(case_id=case.case_id), FIRM)
    assert (again.code, again.facts["status"]) == ("ActionNotOpen", "withdrawn")
