"""Automatic acceptance of notices."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from services.cases.contract.operations.case_rules import (
    DeleteCaseRule,
    ListCaseRules,
    SwitchCaseRule,
)
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.endings import AcceptNotice
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.map_layers import GetCasePipes
from services.cases.contract.operations.opinions import AddUnit, RequestOpinion
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.case_rules import RuleRef
from services.cases.store import identity
from services.chassis import clock
from services.chassis.db.transaction import begin
from services.documents.contract.events import DocumentAccepted
from tests.storage.cases.driver import Driver
from tests.storage.cases.parties.test_transfers import person
from tests.storage.cases.people import ADMINISTRATOR, BERGEN, CASEWORKER, FIRM, SYSTEM

RULE = RuleRef(rule_id="meter-replacement", version=1, name="Bytte av vanlig vannmåler")
REPLACEMENT: dict[str, Any] = {
    "meter_work": "replace",
    "meter_use": ["water", "sewer"],
    "replace_reason": "age",
    "old_meter_number": "GM-777",
    "old_meter_reading": 1234,
    "meter_size": "dn20",
    "has_sprinkler": False,
    "photos": ["gammel.jpg", "ny.jpg"],
}


def switch(driver: Driver, *, enabled: bool = True) -> None:
    driver.request(SwitchCaseRule(rule_id=RULE.rule_id, enabled=enabled), ADMINISTRATOR)


def scan(driver: Driver, case: CaseView, photos: slice = slice(None)) -> CaseView:
    """Let the notice's photos pass inspection, and return the case as staff or the firm see it."""
    for document_id in case.values["photos"][photos]:
        file = {"filename": "a.jpg", "kind": "FOTO", "media_type": "image/jpeg", "size": 1}
        driver.consume(
            DocumentAccepted(case_id=case.case_id, document_id=document_id, sha256="0", **file)
        )
    return driver.look(case, FIRM if case.status == "draft" else CASEWORKER)


def submit_scanned(driver: Driver, **changes: Any) -> CaseView:
    draft = scan(driver, driver.draft("VMAL", **{**REPLACEMENT, **changes}))
    return driver.request(SubmitCase(case_id=draft.case_id), FIRM)


def test_built_in_rule_is_valid_and_off_until_switched_on(driver: Driver) -> None:
    [rule] = driver.request(ListCaseRules(), CASEWORKER).items
    assert (rule.rule_id, rule.terms.enabled, rule.faults) == (RULE.rule_id, False, [])
    assert submit_scanned(driver).status == "received"
    assert driver.request(DeleteCaseRule(rule_id=RULE.rule_id), ADMINISTRATOR).items == []


def test_scanned_notice_is_accepted_at_submission_with_the_rule_on_record(driver: Driver) -> None:
    switch(driver)

    case = submit_scanned(driver)

    assert (case.status, case.accepted_by_rule, case.caseworker) == ("approved", RULE, None)
    assert driver.noted(case, "accept_notice") == [{"reason": "", "rule": RULE.model_dump()}]
    events = [each["told"] for each in driver.published()]
    assert events[-2:] == ["case_received.v1", "notice_accepted.v1"]
    [(chain, by, facts)] = driver.recorded("notice_accepted.v1")
    assert (chain, facts["rule"]) == (f"case:{case.case_id}", RULE.model_dump())
    assert by != FIRM.user_id


def test_automatic_and_manual_acceptance_leave_the_same_state(driver: Driver) -> None:
    manual = driver.request(AcceptNotice(case_id=submit_scanned(driver).case_id), CASEWORKER)
    switch(driver)
    automatic = submit_scanned(driver, old_meter_number="GM-778")

    same = {"status", "waiting_on", "expected_by", "due_at", "checklist", "order_kinds", "actions"}
    assert automatic.model_dump(include=same) == driver.look(manual).model_dump(include=same)
    assert (driver.look(manual).sees_pipes, automatic.sees_pipes) == (True, False)
    assert driver.refused(GetCasePipes(case_id=automatic.case_id), FIRM).code == "PipesNotAvailable"
    by_person, by_rule = driver.published("notice_accepted")
    assert (by_person["accepted_by"]["name"], by_person["rule"]) == (CASEWORKER.name, None)
    assert by_rule["accepted_by"] is None


@pytest.mark.parametrize(
    "changes",
    [{"has_sprinkler": True}, {"replace_reason": "frost"}, {"meter_use": ["water", "garden"]}],
)
def test_notice_with_another_answer_goes_to_a_caseworker(
    driver: Driver, changes: dict[str, Any]
) -> None:
    switch(driver)
    assert submit_scanned(driver, **changes).status == "received"


def test_acceptance_waits_for_the_last_scan_and_happens_once(driver: Driver) -> None:
    switch(driver)
    case = driver.submitted("VMAL", **REPLACEMENT)

    waiting = scan(driver, case, slice(1))
    assert waiting.intake_rules is not None
    assert (waiting.status, waiting.intake_rules.pending_acceptance) == ("received", RULE)
    assert scan(driver, case).status == "approved"
    scan(driver, case)
    assert len(driver.published("notice_accepted")) == 1


def test_rule_does_not_apply_to_notices_submitted_before_it_was_switched_on(driver: Driver) -> None:
    case = driver.submitted("VMAL", **REPLACEMENT)
    switch(driver)
    assert scan(driver, case).status == "received"


def _ask_for_opinion(driver: Driver, case: CaseView) -> None:
    driver.consume(person("sara", "Sara Sak", 1))
    unit = driver.request(AddUnit(name="Drift", member_ids=["sara"]), ADMINISTRATOR)
    requested = {"unit_id": unit.unit_id, "question": "Greit?", "due_on": clock.today()}
    driver.request(RequestOpinion(case_id=case.case_id, **requested), CASEWORKER)


def _suspend_firm(_desk: Driver, _case: CaseView) -> None:
    with begin(SYSTEM) as work:
        identity.upsert_firm(work.session, FIRM.firm_id, BERGEN, 1, {"status": "suspended"})


OBSTACLES: dict[str, Callable[[Driver, CaseView], object]] = {
    "file rejected": lambda driver, case: driver.rejected(case, case.values["photos"][0]),
    "question": lambda driver, case: driver.request(
        SendMessage(case_id=case.case_id, kind="question", text="Riktig måler?"), FIRM
    ),
    "message": lambda driver, case: driver.request(
        SendMessage(case_id=case.case_id, text="Vent"), FIRM
    ),
    "taken": lambda driver, case: driver.request(AssignCase(case_id=case.case_id), CASEWORKER),
    "withdrawn": lambda driver, case: driver.request(WithdrawCase(case_id=case.case_id), FIRM),
    "rule off": lambda driver, _case: switch(driver, enabled=False),
    "opinion": _ask_for_opinion,
    "firm suspended": _suspend_firm,
}


@pytest.mark.parametrize("obstacle", OBSTACLES)
def test_notice_is_left_to_a_person_if_something_happens_during_the_scan(
    driver: Driver, obstacle: str
) -> None:
    switch(driver)
    case = driver.submitted("VMAL", **REPLACEMENT)
    OBSTACLES[obstacle](driver, case)

    intake = scan(driver, case).intake_rules

    assert driver.published("notice_accepted") == []
    assert intake is not None
    assert (intake.pending_acceptance, intake.blocked_acceptance) == (None, RULE)


def test_a_rejected_file_blocks_acceptance_before_the_others_are_scanned(driver):
    switch(driver)
    case = driver.submitted("VMAL", **REPLACEMENT)
    driver.rejected(case, case.values["photos"][0])
    assert driver.look(case, CASEWORKER).intake_rules.blocked_acceptance == RULE
