"""Which closings order a completion letter, and what it may state."""

from __future__ import annotations

from typing import Any

from sqlalchemy import update

from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    CheckItem,
    DeliverCompletion,
    DeliverItem,
    OrderCompletionLetter,
)
from services.cases.contract.operations.endings import AcceptNotice, CloseCase, ReopenCase
from services.cases.contract.types.case import CaseView
from services.cases.model import Case
from services.chassis.db.transaction import begin
from tests.storage.cases.case_rules.test_acceptance import submit_scanned, switch
from tests.storage.cases.desk import Desk
from tests.storage.cases.meter_forms import swap
from tests.storage.cases.people import APPROVER, CASEWORKER, FIRM, SYSTEM


def complete(desk: Desk, case: CaseView) -> None:
    """Report completion, with the first required item waived and the second delivered."""
    waived, delivered = desk.ask(DeliverCompletion(case_id=case.case_id), FIRM).checklist.owed
    waive = CheckItem(case_id=case.case_id, item=waived.item, approved=True, reason="Uten grøft")
    desk.ask(waive, CASEWORKER)
    desk.ask(DeliverItem(case_id=case.case_id, item=delivered.item, text="På papir"), FIRM)


def summaries(desk: Desk) -> list[dict[str, Any]]:
    return [each["summary"] for each in desk.told("completion_letter_ordered")]


def reviews(desk: Desk) -> list[list[str]]:
    return [[item["review"] for item in each["items"]] for each in summaries(desk)]


def test_each_closing_orders_one_letter_with_what_staff_approved(
    desk: Desk, approved: CaseView
) -> None:
    complete(desk, approved)
    closed = desk.ask(CloseCase(case_id=approved.case_id), CASEWORKER)
    assert closed.completed
    assert desk.told("case_closed")[0]["completed"]
    assert not desk.ask(ReopenCase(case_id=approved.case_id, reason="Feil"), APPROVER).completed
    desk.ask(ApproveDocumentation(case_id=approved.case_id), CASEWORKER)
    desk.ask(OrderCompletionLetter(case_id=approved.case_id), FIRM)
    assert reviews(desk) == [["waived", "received"], ["waived", "approved"]]


def test_case_closed_without_completed_work_gets_none(desk: Desk, approved: CaseView) -> None:
    assert not desk.ask(CloseCase(case_id=approved.case_id, sure=True), CASEWORKER).completed
    assert (
        desk.refused(OrderCompletionLetter(case_id=approved.case_id), FIRM).code == "ActionNotOpen"
    )
    assert summaries(desk) == []


def test_closing_on_acceptance_says_whether_anyone_reviewed_it(desk: Desk) -> None:
    desk.ask(AcceptNotice(case_id=desk.submitted("VMAL", **swap()).case_id), CASEWORKER)
    switch(desk)
    submit_scanned(desk, **swap("11112222", "33334444"))
    assert reviews(desk) == [["approved"], ["received"]]
    assert [each["closed_by"] for each in summaries(desk)] == [CASEWORKER.name, ""]
    assert len(summaries(desk)[0]["duties"]) == 1


def test_case_closed_by_an_earlier_release_gets_one_on_request(
    desk: Desk, approved: CaseView
) -> None:
    complete(desk, approved)
    desk.ask(ApproveDocumentation(case_id=approved.case_id), CASEWORKER)
    with begin(SYSTEM) as work:
        work.session.execute(update(Case).values(completion_letter_at=None))
    desk.later(days=100)
    for _ in range(2):
        assert desk.ask(OrderCompletionLetter(case_id=approved.case_id), FIRM).completion_letter_at
    at_closing, on_request = summaries(desk)
    assert on_request == at_closing
