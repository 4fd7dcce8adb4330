"""Opinions and unread messages are shown to staff, and a decision must confirm them."""

from __future__ import annotations

from functools import partial
from typing import Any

import pytest

from services.cases.contract.operations.decisions import (
    AnswerStatement,
    DecideCase,
    ProposeDecision,
)
from services.cases.contract.operations.dialogue import ReadMessages, SendMessage
from services.cases.contract.operations.endings import AcceptNotice, CloseCase
from services.cases.contract.operations.opinions import (
    AddUnit,
    AnswerOpinion,
    WithdrawOpinionRequest,
)
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.chassis import clock
from services.chassis.messages import Actor, Request
from tests.storage.cases.case_rules.test_acceptance import REPLACEMENT, scan, switch
from tests.storage.cases.desk import Desk
from tests.storage.cases.opinions.test_opinions import SONDRE, request
from tests.storage.cases.parties.test_transfers import person
from tests.storage.cases.people import ADMINISTRATOR, APPROVER, CASEWORKER, FIRM
from tests.storage.cases.statements import observed

NO, STOP = "NEI. Ledningen tåler ikke uttaket.", "Feil adresse. Ikke behandle denne."
KEY = CASEWORKER.model_copy(update={"user_id": "key", "roles": frozenset({"case_reader"})})
propose = partial(ProposeDecision, outcome="approved", text="Vurdert")


def ask_unit(desk: Desk, case: CaseView) -> str:
    desk.hear(person("sondre", SONDRE.name, 1, staff_roles=["zone_operator"]))
    unit = desk.ask(AddUnit(name="Drift", member_ids=["sondre"]), ADMINISTRATOR)
    return desk.ask(request(case, unit, clock.today()), CASEWORKER).opinion_id


def say_no(desk: Desk, case: CaseView, opinion_id: str) -> None:
    desk.ask(AnswerOpinion(case_id=case.case_id, opinion_id=opinion_id, answer=NO), SONDRE)


def write(desk: Desk, case: CaseView, actor: Actor = FIRM) -> None:
    desk.ask(SendMessage(case_id=case.case_id, kind="notice", text=STOP), actor)


def shown(desk: Desk, case: CaseView) -> dict[str, Any]:
    """Return the request fields that confirm what the case page shows now."""
    ids = [each.objection_id for each in desk.look(case, CASEWORKER).objections]
    return {"case_id": case.case_id, "confirmed_objections": ids}


def kinds(desk: Desk, case: CaseView, actor: Actor = CASEWORKER) -> list[str]:
    """Return the kinds of objection, on which the list and the page must agree."""
    [row] = [each for each in desk.ask(ListCases(), actor).items if each.case_id == case.case_id]
    assert row.objection_kinds == [each.kind for each in desk.look(case, actor).objections]
    return [*row.objection_kinds]


def codes(desk: Desk, move: Request[Any], actor: Actor = CASEWORKER) -> list[str]:
    return [error.code for error in desk.refused(move, actor).errors]


def test_confirming_an_open_request_does_not_cover_its_later_answer(desk: Desk) -> None:
    case = desk.assigned()
    opinion_id = ask_unit(desk, case)
    assert codes(desk, propose(case_id=case.case_id, confirmed_objections=[])) == ["opinion_open"]
    loaded = shown(desk, case)
    desk.ask(propose(**loaded), CASEWORKER)
    say_no(desk, case, opinion_id)

    assert codes(desk, DecideCase(**loaded, sure=True), APPROVER) == ["opinion_answered"]
    assert [(each.by, each.text) for each in desk.look(case, APPROVER).objections] == [
        ("Drift", NO)
    ]
    assert desk.ask(DecideCase(**shown(desk, case)), APPROVER).status == "approved"
    assert kinds(desk, case) == []


def test_answer_after_the_decision_is_an_objection_until_the_case_ends(desk: Desk) -> None:
    case = desk.decided(outcome="approved")
    say_no(desk, case, ask_unit(desk, case))
    assert kinds(desk, case) == ["opinion_answered"]
    desk.ask(CloseCase(**shown(desk, case), sure=True), CASEWORKER)
    assert kinds(desk, case) == []


@pytest.mark.parametrize(
    ("kind", "move"),
    [("VMAL", AcceptNotice), ("VMAL", CloseCase), ("FORH", partial(AnswerStatement, text="Greit"))],
)
def test_each_unread_message_must_be_confirmed(desk: Desk, kind: str, move: Any) -> None:
    case = desk.assigned(kind)
    write(desk, case)
    loaded = shown(desk, case)
    write(desk, case)
    assert codes(desk, move(**loaded)) == ["unread_message"]
    assert desk.ask(move(**shown(desk, case)), CASEWORKER).status != "in_progress"


def test_released_client_is_not_asked_to_confirm(desk: Desk) -> None:
    case = desk.submitted()
    write(desk, case)
    accepted = desk.ask(AcceptNotice(case_id=case.case_id), CASEWORKER)
    assert (accepted.status, [each.text for each in accepted.objections]) == ("approved", [STOP])


def test_message_counts_until_the_caller_or_the_caseworker_reads_it(desk: Desk) -> None:
    case = desk.assigned()
    write(desk, case, APPROVER)
    write(desk, case)
    read = ReadMessages(case_id=case.case_id, up_to=2)
    desk.ask(read, APPROVER)
    assert (kinds(desk, case, APPROVER), kinds(desk, case)) == ([], ["unread_message"])
    desk.ask(read, CASEWORKER)
    assert kinds(desk, case, SONDRE) == []


def test_only_staff_see_objections_and_a_withdrawn_request_is_none(desk: Desk) -> None:
    case = desk.assigned()
    opinion_id = ask_unit(desk, case)
    write(desk, case)
    assert kinds(desk, case) == ["opinion_open", "unread_message"]
    assert kinds(desk, case, FIRM) == kinds(desk, case, KEY) == []
    desk.ask(WithdrawOpinionRequest(case_id=case.case_id, opinion_id=opinion_id), CASEWORKER)
    assert kinds(desk, case) == ["unread_message"]


def test_list_reads_all_objections_in_one_query(desk: Desk) -> None:
    for _ in range(3):
        write(desk, desk.submitted())
    desk.ask(ListCases(), CASEWORKER)
    one: list[str] = []
    three: list[str] = []
    with observed(one.append):
        desk.ask(ListCases(limit=1), CASEWORKER)
    with observed(three.append):
        rows = desk.ask(ListCases(), CASEWORKER).items
    assert [each.objection_kinds for each in rows] == [["unread_message"]] * 3
    assert len(three) <= len(one)


def test_automatic_acceptance_skips_an_answered_opinion_and_says_why(desk: Desk) -> None:
    switch(desk)
    case = desk.submitted("VMAL", **REPLACEMENT)
    say_no(desk, case, ask_unit(desk, case))
    case = scan(desk, case)
    assert (case.status, case.acceptance_blocked_by) == ("received", ["opinion_answered"])
    assert desk.look(case, FIRM).acceptance_blocked_by == []
