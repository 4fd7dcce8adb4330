"""A firm's question is visible to all staff until it is answered."""

from __future__ import annotations

from services.cases.contract.operations.decisions import (
    AnswerStatement,
    PreviewProposal,
    ProposeDecision,
)
from services.cases.contract.operations.dialogue import SendMessage, SettleQuestion
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.endings import AcceptNotice, CloseCase, ReopenCase
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.types.case import CaseView
from services.chassis.messages import Actor
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import ADMINISTRATOR, APPROVER, CASEWORKER, FIRM


def write(desk: Desk, case: CaseView, actor: Actor, kind: str) -> None:
    """Send a message of the given kind on the case."""
    said = {"case_id": case.case_id, "kind": kind, "text": "Hvor dypt skal den ligge?"}
    desk.ask(SendMessage.model_validate(said), actor)


def waiting(desk: Desk, side: str = "utility", actor: Actor = APPROVER, **more: str) -> list[str]:
    """Return the ids of the cases that wait for `side`, earliest deadline first."""
    wanted = ListCases.model_validate({"waiting_on": side, "sort": "due", **more})
    return [row.case_id for row in desk.ask(wanted, actor).items]


def test_a_question_in_a_decided_case_waits_for_the_utility_until_it_answers(desk: Desk) -> None:
    case, new = desk.decided(outcome="approved"), desk.submitted()
    assert waiting(desk) == [new.case_id]
    write(desk, case, FIRM, "notice")
    assert waiting(desk) == [new.case_id]
    write(desk, case, FIRM, "question")
    assert waiting(desk) == [case.case_id, new.case_id], "it has no limit, and is not last"
    assert desk.told("message_sent")[-1]["waiting_on"] == "utility"
    seen = desk.look(case, CASEWORKER)
    assert (seen.status, seen.waiting_on, seen.question) == ("approved", "utility", True)

    write(desk, case, CASEWORKER, "internal_note")
    assert desk.look(case, CASEWORKER).question
    write(desk, case, CASEWORKER, "answer")
    seen = desk.look(case, CASEWORKER)
    assert (seen.waiting_on, seen.question, seen.due_at) == ("nobody", False, None)
    assert waiting(desk) == [new.case_id]


def test_proposal_with_an_open_question_needs_confirmation(desk: Desk) -> None:
    case = desk.assigned()
    write(desk, case, FIRM, "question")
    [row] = desk.ask(ListCases(), APPROVER).items
    assert (row.question, row.waiting_on, row.due_at) == (True, "utility", None)
    propose = ProposeDecision(case_id=case.case_id, outcome="approved", text="Det er i orden.")
    assert [error.code for error in desk.refused(propose, CASEWORKER).errors] == ["question_open"]
    accept = AcceptNotice(case_id=case.case_id)
    assert [error.code for error in desk.refused(accept, CASEWORKER).errors] == ["question_open"]
    for old_page in (AcceptNotice, CloseCase):
        unread = old_page(case_id=case.case_id, seen=case.updated_at, sure=True)
        assert desk.refused(unread, CASEWORKER).code == "CaseChanged"
    shown = desk.ask(PreviewProposal(move=propose), CASEWORKER)
    assert shown.outcome == "approved", "looking at the letter asks nothing"
    write(desk, case, CASEWORKER, "answer")
    assert not desk.ask(propose, CASEWORKER).question


def test_statement_with_an_open_question_needs_confirmation(desk: Desk) -> None:
    case = desk.assigned("FORH")
    write(desk, case, FIRM, "question")
    answer = AnswerStatement(case_id=case.case_id, text="Kan bygges.")
    assert [error.code for error in desk.refused(answer, CASEWORKER).errors] == ["question_open"]
    assert desk.ask(answer.model_copy(update={"sure": True}), CASEWORKER).decision is not None


def test_withdrawal_clears_an_open_question(desk: Desk) -> None:
    case = desk.assigned()
    write(desk, case, FIRM, "question")
    withdrawn = desk.ask(WithdrawCase(case_id=case.case_id, reason="Ombestemt oss"), FIRM)
    assert (withdrawn.waiting_on, withdrawn.question) == ("nobody", False)


def test_question_survives_closing_and_reopening(desk: Desk) -> None:
    case = desk.decided()
    write(desk, case, FIRM, "question")
    closed = desk.ask(CloseCase(case_id=case.case_id, reason="Ferdig", sure=True), CASEWORKER)
    assert (closed.status, closed.question) == ("closed", True)
    reopen = ReopenCase(case_id=case.case_id, reason="Se på nytt")
    opened = desk.ask(reopen, APPROVER)
    assert (opened.status, opened.question) == ("refused", True)
    opened = desk.ask(reopen, APPROVER)
    assert (opened.waiting_on, opened.question, opened.due_at) == ("utility", True, None)


def test_question_answered_by_phone_can_be_settled_and_is_logged(desk: Desk) -> None:
    case = desk.decided()
    write(desk, case, FIRM, "question")
    settle = SettleQuestion(case_id=case.case_id)
    assert desk.refused(settle, ADMINISTRATOR).code == "RoleMissing"
    assert desk.ask(settle, CASEWORKER).waiting_on == "nobody"
    before = desk.look(case, CASEWORKER).sequence
    assert desk.ask(settle, CASEWORKER).sequence == before
    assert desk.noted(case, "settle_question", CASEWORKER) == [{}]


def test_ended_cases_are_not_in_the_caseworkers_active_list(desk: Desk) -> None:
    decided, mine, asked = desk.decided(), desk.assigned(), desk.asked()
    assert set(waiting(desk, "somebody", CASEWORKER, assignee="me")) == {
        mine.case_id,
        asked.case_id,
    }
    write(desk, decided, FIRM, "question")
    assert decided.case_id in waiting(desk, "somebody", CASEWORKER, assignee="me")
