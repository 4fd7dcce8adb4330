"""Permit obligations (duties): creation, reminders, answers and recurrence."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from services.cases.contract.operations.appeals import AppealDecision, OverturnDecision
from services.cases.contract.operations.completion import DeliverCompletion
from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.duties import AnswerDuty, ListDuties
from services.cases.contract.operations.endings import AcceptNotice, CloseCase
from services.cases.contract.operations.queue import GetQueueCounts
from services.cases.contract.operations.rules import SetRules
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.duties import DutyView
from services.chassis import clock
from services.chassis.clock import OSLO
from services.chassis.i18n import last_day
from tests.storage.cases.desk import Desk, reasons
from tests.storage.cases.people import (
    ADMINISTRATOR,
    APPROVER,
    CASEWORKER,
    EDITOR,
    FIRM,
    OTHER_STAFF,
    READER,
    STRANGER,
)

MONDAY = datetime(2026, 9, 7, 9, tzinfo=OSLO)


def _open(desk: Desk, case: CaseView) -> dict[str, DutyView]:
    return {each.code: each for each in desk.look(case).duties if each.answered_at is None}


def _answer(case: CaseView, duty: DutyView, text: str = "Tømt fire ganger") -> AnswerDuty:
    return AnswerDuty(case_id=case.case_id, duty_id=duty.duty_id, text=text)


def _last_days(desk: Desk, case: CaseView) -> dict[str, date]:
    return {code: last_day(duty.due_at) for code, duty in _open(desk, case).items()}


def test_a_separator_is_reported_on_every_year_and_controlled_every_fifth(desk: Desk) -> None:
    """Obligations outlive the case; each new deadline counts from the last, not from the answer."""
    desk.at(MONDAY)
    case = desk.decided("PASL-OLJE", "approved")
    report, control = date(2027, 9, 7), date(2031, 9, 8)  # 7 September 2031 is a Sunday
    assert _last_days(desk, case) == {"separator_report": report, "separator_control": control}
    assert desk.ask(CloseCase(case_id=case.case_id, sure=True), CASEWORKER).status == "closed"
    duty = _open(desk, case)["separator_report"]
    receipt = desk.uploaded(case, "tømming.pdf")
    answer = _answer(case, duty).model_copy(update={"number": 4, "document_ids": [receipt]})
    answered = desk.ask(answer, FIRM)
    assert answered.status == "closed"
    done = next(each for each in answered.duties if each.duty_id == duty.duty_id)
    assert (done.text, done.number, done.document_ids) == ("Tømt fire ganger", 4, [receipt])
    assert _last_days(desk, case)["separator_report"] == date(2028, 9, 7)
    [told] = desk.told("duty_answered")
    assert told["document_ids"] == [receipt], "documents hears which files were sent"
    assert desk.refused(answer, FIRM).code == "DutyNotFound", "a colleague was first"


def test_firm_is_reminded_before_and_after_an_obligations_deadline(desk: Desk) -> None:
    desk.at(MONDAY)
    case = desk.decided("PASL-FETT", "approved")
    desk.ask(CloseCase(case_id=case.case_id, sure=True), CASEWORKER)
    assert desk.swept("remind_of_duties") == 0
    for days, late in ((365 - 28, False), (29, True)):
        desk.later(days=days)
        assert desk.swept("remind_of_duties") == 1
        assert desk.swept("remind_of_duties") == 0, "once"
        told = desk.told("duty_reminded")[-1]
        assert (told["late"], told["label"]["en"]) == (late, "Yearly report on the separator")
    desk.ask(_answer(case, _open(desk, case)["separator_report"]), FIRM)
    assert desk.swept("remind_of_duties") == 0, "the next one is due in a year"


def test_a_temporary_connection_is_ended_and_its_meter_returned(desk: Desk) -> None:
    """The deadlines count from the end date in the firm's application."""
    desk.at(MONDAY)
    ends = date(2027, 3, 1)
    case = desk.decided(
        "MIDL", "approved", planned_start="2026-10-01", planned_end=ends.isoformat()
    )
    days = _last_days(desk, case)
    assert days == {"connection_ended": ends, "meter_returned": ends + timedelta(weeks=2)}
    desk.ask(_answer(case, _open(desk, case)["connection_ended"], "Plugget"), FIRM)
    assert list(_open(desk, case)) == ["meter_returned"], "it is ended once"
    desk.ask(_answer(case, _open(desk, case)["meter_returned"], "Levert"), FIRM)
    still_open = [told["duties_open"] for told in desk.told("duty_answered")]
    assert still_open == [True, False], "documents hears whether files are still taken for one"


def test_an_old_meter_is_returned_when_the_work_is_done(desk: Desk) -> None:
    desk.at(MONDAY)
    removed = {"meter_work": "remove", "old_meter_number": "1234", "old_meter_reading": 88}
    case = desk.assigned("VMAL", **removed, photos=["plombering.jpg"])
    accepted = desk.ask(AcceptNotice(case_id=case.case_id), CASEWORKER)
    assert accepted.duties == []
    desk.later(days=4)
    done = DeliverCompletion(case_id=case.case_id, completed_on=date(2026, 9, 10))
    desk.ask(done, FIRM)
    assert _last_days(desk, case) == {"meter_returned": date(2026, 9, 24)}


def test_urgent_work_is_followed_by_a_digging_permit(desk: Desk) -> None:
    calm, urgent = (
        desk.assigned(is_urgent=urgent, urgent_reason="Lekkasje" if urgent else None)
        for urgent in (False, True)
    )
    for case in (calm, urgent):
        desk.ask(AcceptNotice(case_id=case.case_id), CASEWORKER)
    assert (list(_open(desk, calm)), list(_open(desk, urgent))) == ([], ["digging_permit"])
    address = "https://kommunen.example/graving"
    for said, shown in ((None, ""), ({"digging_permit": address}, address), ({}, "")):
        desk.ask(SetRules(duty_forms=said), ADMINISTRATOR)
        assert _open(desk, urgent)["digging_permit"].form_url == shown
        [listed] = desk.ask(ListDuties(), FIRM).items
        assert listed.form_url == shown


def _approve_anew(desk: Desk, case: CaseView) -> None:
    propose = ProposeDecision(case_id=case.case_id, outcome="approved", text="Vurdert på nytt")
    desk.ask(propose, CASEWORKER)
    desk.ask(DecideCase(case_id=case.case_id), APPROVER)


def test_overturning_removes_open_obligations_and_reapproval_restores_them(desk: Desk) -> None:
    case = desk.decided(outcome="approved", is_urgent=True, urgent_reason="Lekkasje")
    appeal = AppealDecision(case_id=case.case_id, text="Feil adresse")
    overturn = OverturnDecision(case_id=case.case_id, reason="Feil adresse")
    desk.ask(appeal, FIRM)
    assert desk.ask(overturn, APPROVER).duties == []
    _approve_anew(desk, case)
    desk.ask(_answer(case, _open(desk, case)["digging_permit"], "Sak 2026/88"), FIRM)
    desk.ask(appeal, FIRM)
    desk.ask(overturn, APPROVER)
    _approve_anew(desk, case)
    assert _open(desk, case) == {}, "what is done once and was done is not asked for again"


def test_firm_lists_its_open_obligations_and_the_utility_the_overdue_ones(desk: Desk) -> None:
    desk.at(MONDAY)
    first = desk.decided("PASL-FETT", "approved")
    desk.later(days=30)
    second = desk.decided("PASL-OLJE", "approved")
    numbers, cursor = [], ""
    while cursor is not None:
        found = desk.ask(ListDuties(limit=1, cursor=cursor), FIRM)
        numbers += [each.case.number for each in found.items]
        cursor = found.next
    assert numbers == [first.number, second.number, second.number], "the first due first"
    overdue = ListDuties(overdue=True)
    assert desk.ask(overdue, CASEWORKER).items == []
    desk.later(days=340)
    late = desk.ask(overdue, CASEWORKER).items
    counts = [desk.ask(GetQueueCounts(), each) for each in (CASEWORKER, OTHER_STAFF)]
    assert [each.overdue_duties for each in counts] == [1, 0]
    assert [(each.case.number, each.firm.name) for each in late] == [(first.number, FIRM.firm_name)]
    for stranger in (STRANGER, OTHER_STAFF, EDITOR):
        assert desk.ask(ListDuties(), stranger).items == []


def test_permission_to_answer_an_obligation(desk: Desk) -> None:
    case = desk.decided("PASL-FETT", "approved")
    answer = _answer(case, _open(desk, case)["separator_report"])
    assert desk.refused(answer, STRANGER).code == "CaseNotFound"
    assert desk.refused(answer, READER).code == "RoleMissing"
    other = desk.decided(outcome="approved")
    assert reasons(desk.look(other))["answer_duty"] == "no_duties"
    refused = desk.refused(answer.model_copy(update={"case_id": other.case_id}), FIRM)
    assert refused.code == "ActionNotOpen"
    assert clock.now() < _open(desk, case)["separator_report"].due_at
