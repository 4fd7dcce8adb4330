"""Every case action writes case, history, audit log and outbox atomically."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

import pytest

from services.cases.contract.operations.appeals import (
    AdmitAppeal,
    AppealDecision,
    OverturnDecision,
    PrepareAppeal,
    RejectAppeal,
    SendOnAppeal,
    UpholdDecision,
    WithdrawAppeal,
)
from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    CheckItem,
    DeliverCompletion,
    DeliverFinalDocumentation,
    DeliverItem,
    ReturnDocumentation,
)
from services.cases.contract.operations.corrected_decisions import CorrectDecision
from services.cases.contract.operations.decisions import (
    AnswerStatement,
    DecideCase,
    DeclineProposal,
    ProposeDecision,
    TakeBackProposal,
)
from services.cases.contract.operations.deficiencies import (
    CloseUnanswered,
    RequestInformation,
    SupplementCase,
)
from services.cases.contract.operations.drafts import SubmitCase, WithdrawCase
from services.cases.contract.operations.duties import AnswerDuty
from services.cases.contract.operations.endings import (
    AcceptNotice,
    CloseCase,
    ExtendCase,
    ReopenCase,
    ReopenNotice,
    ReportStart,
)
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.orders import PlaceOrder
from services.cases.contract.operations.sent_letters import (
    AcceptSupplement,
    AddToLetter,
    SetAnswerDate,
    WaiveItems,
    WithdrawLetter,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.contract.types.orders import OrderDetails
from services.cases.domain.lifecycle import LIFECYCLES
from services.chassis import clock
from services.chassis.db.transaction import begin
from tests.storage.cases.careful_desk import (
    BROKEN,
    Broken,
    CarefulDesk,
    breaks,
    everything,
    nothing_or_all,
)
from tests.storage.cases.desk import Desk
from tests.storage.cases.journal.test_records import steps_without_record
from tests.storage.cases.people import APPROVER, CASEWORKER, FIRM


@pytest.fixture
def careful(desk: Desk, request: pytest.FixtureRequest) -> Iterator[CarefulDesk]:
    """A test client that injects write failures, then checks that the declared actions were run."""
    careful = CarefulDesk(desk.monkeypatch)
    yield careful
    assert careful.broken == BROKEN[request.node.name]
    assert steps_without_record(desk) == []


REASON = "Begrunnelse"


def _asked(desk: Desk, case: CaseView) -> CaseView:
    return desk.ask(
        RequestInformation(case_id=case.case_id, missing=[MissingItem(text="Kart")]),
        CASEWORKER,
    )


@breaks(
    "submit",
    "receive",
    "issue_letter",
    "assign",
    "extend",
    "request_information",
    "supplement",
    "accept_supplement",
    "propose_decision",
    "decline_proposal",
    "take_back_proposal",
    "decide",
    "correct_decision",
    "close",
)
def test_actions_from_submit_to_decision_are_atomic(careful: CarefulDesk) -> None:
    case = careful.ask(SubmitCase(case_id=careful.draft().case_id), FIRM)
    case = careful.ask(AssignCase(case_id=case.case_id), CASEWORKER)
    until = case.expected_by
    assert until is not None
    later = until.date() + timedelta(days=14)
    careful.ask(ExtendCase(case_id=case.case_id, until=later, reason=REASON), CASEWORKER)
    item = _asked(careful, case).deficiencies[0].items[0].item_id
    answers = [Answer(item_id=item, text="Svar")]
    careful.ask(SupplementCase(case_id=case.case_id, answers=answers), FIRM)
    careful.ask(AcceptSupplement(case_id=case.case_id), CASEWORKER)
    propose = ProposeDecision(case_id=case.case_id, outcome="approved", text="Greit")
    careful.ask(propose, CASEWORKER)
    careful.ask(DeclineProposal(case_id=case.case_id, reason=REASON), APPROVER)
    careful.ask(propose, CASEWORKER)
    taken_back = careful.ask(TakeBackProposal(case_id=case.case_id), CASEWORKER)
    assert (taken_back.status, taken_back.proposal.text) == ("in_progress", "Greit")
    careful.ask(propose, CASEWORKER)
    assert careful.ask(DecideCase(case_id=case.case_id), APPROVER).status == "approved"
    mended = CorrectDecision(case_id=case.case_id, text="Greitt", reason="Skrivefeil")
    careful.ask(mended, APPROVER)
    assert careful.ask(CloseCase(case_id=case.case_id, sure=True), CASEWORKER).status == "closed"


@breaks("add_to_letter", "set_answer_date", "waive_items", "withdraw_letter")
def test_actions_on_a_sent_letter_are_atomic(careful: CarefulDesk, desk: Desk) -> None:
    case = desk.asked("Kart", "Snitt")
    careful.ask(AddToLetter(case_id=case.case_id, missing=[MissingItem(text="Mål")]), CASEWORKER)
    later = clock.today() + timedelta(days=40)
    careful.ask(SetAnswerDate(case_id=case.case_id, due_on=later), CASEWORKER)
    item = case.deficiencies[0].items[0].item_id
    careful.ask(WaiveItems(case_id=case.case_id, item_ids=[item], reason=REASON), CASEWORKER)
    withdraw = WithdrawLetter(case_id=case.case_id, reason=REASON)
    assert careful.ask(withdraw, CASEWORKER).status == "in_progress"


@breaks(
    "accept_notice",
    "report_start",
    "order_work",
    "deliver_item",
    "check_item",
    "deliver_completion",
    "order_cancel",
    "remind_of_documentation",
    "deliver_final_documentation",
    "return_documentation",
    "approve_documentation",
)
def test_actions_from_approval_to_completion_are_atomic(careful: CarefulDesk, desk: Desk) -> None:
    case_id = desk.assigned().case_id
    careful.ask(AcceptNotice(case_id=case_id), CASEWORKER)
    careful.ask(ReportStart(case_id=case_id), FIRM)
    urgent = OrderDetails(description="Lekkasje")
    order = PlaceOrder(case_id=case_id, kind="shut_off", urgent=True, details=urgent)
    careful.ask(order, FIRM)
    careful.ask(DeliverCompletion(case_id=case_id, orders="keep"), FIRM)
    desk.later(days=12)
    careful.swept("remind_of_documentation")
    for item in ("trench_photos", "as_built_plan"):
        careful.ask(DeliverItem(case_id=case_id, item=item, text="Levert på papir"), FIRM)
    careful.ask(DeliverFinalDocumentation(case_id=case_id), FIRM)
    check = CheckItem(case_id=case_id, item="as_built_plan", approved=False, reason="Uklart")
    careful.ask(check, CASEWORKER)
    careful.ask(ReturnDocumentation(case_id=case_id), CASEWORKER)
    careful.ask(DeliverItem(case_id=case_id, item="as_built_plan", text="Ny plan"), FIRM)
    careful.ask(DeliverFinalDocumentation(case_id=case_id), FIRM)
    assert careful.ask(ApproveDocumentation(case_id=case_id), CASEWORKER).status == "closed"


@breaks("reopen_notice")
def test_reopening_a_notice_is_atomic(careful: CarefulDesk, desk: Desk) -> None:
    case = desk.ask(AcceptNotice(case_id=desk.assigned().case_id), CASEWORKER)
    reopening = ReopenNotice(case_id=case.case_id, reason=REASON)
    assert careful.ask(reopening, CASEWORKER).status == "in_progress"


@breaks("answer_duty", "remind_of_duty")
def test_obligation_actions_are_atomic(careful: CarefulDesk, desk: Desk) -> None:
    case = desk.decided("PASL-FETT", "approved")
    desk.later(days=340)
    careful.swept("remind_of_duties")
    [duty] = desk.look(case).duties
    answer = AnswerDuty(case_id=case.case_id, duty_id=duty.duty_id, text="Tømt fire ganger")
    assert len(careful.ask(answer, FIRM).duties) == 2


@breaks(
    "appeal",
    "withdraw_appeal",
    "reject_appeal",
    "admit_appeal",
    "prepare_appeal",
    "send_on_appeal",
    "uphold_decision",
    "overturn_decision",
)
def test_appeal_actions_are_atomic(careful: CarefulDesk, desk: Desk) -> None:
    case = desk.decided()
    named = {"case_id": case.case_id, "reason": REASON}
    appeal = AppealDecision(case_id=case.case_id, text="Uenig")
    careful.ask(appeal, FIRM)
    careful.ask(WithdrawAppeal(**named), FIRM)
    desk.later(days=60)
    careful.ask(appeal, FIRM)
    careful.ask(RejectAppeal(**named), APPROVER)
    careful.ask(appeal, FIRM)
    careful.ask(AdmitAppeal(**named), APPROVER)
    careful.ask(PrepareAppeal(**named, letter="Til dere"), CASEWORKER)
    careful.ask(SendOnAppeal(**named), CASEWORKER)
    careful.ask(UpholdDecision(**named), CASEWORKER)
    careful.ask(appeal, FIRM)
    careful.ask(AdmitAppeal(**named), APPROVER)
    assert careful.ask(OverturnDecision(**named), APPROVER).status == "in_progress"


@breaks(
    "remind",
    "close_unanswered",
    "reopen",
    "answer_interim",
    "withdraw",
    "answer_statement",
    "warn_of_lapse",
    "lapse",
)
def test_closing_and_reopening_are_atomic(careful: CarefulDesk, desk: Desk) -> None:
    case = desk.asked("Kart", due_on=clock.today())
    desk.later(days=2)
    careful.swept("remind_of_letters")
    desk.later(days=30)
    careful.ask(CloseUnanswered(case_id=case.case_id, reason=REASON), CASEWORKER)
    careful.ask(ReopenCase(case_id=case.case_id, reason=REASON), APPROVER)
    desk.later(days=40)
    careful.swept("give_interim_answers")
    assert careful.ask(WithdrawCase(case_id=case.case_id), FIRM).status == "withdrawn"
    statement = desk.assigned("FORH")
    careful.ask(AnswerStatement(case_id=statement.case_id, text="Greit"), CASEWORKER)
    desk.decided(outcome="approved")
    desk.later(days=3 * 366)
    careful.swept("lapse_approvals")
    desk.later(days=30)
    careful.swept("lapse_approvals")


@breaks("expire", "reject_document")
def test_draft_expiry_and_file_rejection_are_atomic(careful: CarefulDesk, desk: Desk) -> None:
    forgotten = desk.draft()
    desk.later(days=80)
    desk.swept("expire_drafts")
    desk.later(days=15)
    careful.swept("expire_drafts")
    gone = desk.look(forgotten)
    assert (gone.status, gone.values) == ("withdrawn", {})
    case = desk.assigned()
    careful.break_at_each(lambda: desk.rejected(case, case.values["pipe_map"][0]))
    assert desk.look(case).status == "information_requested"


def test_check_detects_an_action_that_publishes_no_event(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Tests the check itself: an action that omits its event leaves the outbox unchanged."""
    monkeypatch.setattr("services.chassis.db.work.Work.emit", lambda *_a, **_k: None)
    with pytest.raises(AssertionError), begin(FIRM):
        nothing_or_all(desk, desk.submitted)


def test_failed_commit_changes_nothing(desk: Desk, monkeypatch: pytest.MonkeyPatch) -> None:
    case = desk.assigned()
    before = everything(desk)

    def broken(name: str) -> None:
        if name == "before-commit":
            raise Broken

    monkeypatch.setattr("services.chassis.faults.point", broken)
    with pytest.raises(Broken):
        desk.ask(CloseCase(case_id=case.case_id, sure=True), CASEWORKER)
    monkeypatch.undo()
    assert everything(desk) == before


def test_every_lifecycle_action_is_covered_by_a_scenario() -> None:
    """Lifecycle actions include both user actions and automatic ones."""
    actions = {move.action for moves in LIFECYCLES.values() for move in moves}
    with_case = {"order_cancel", "issue_letter"}  # part of closing or submitting
    assert set().union(*BROKEN.values()) == actions | with_case
