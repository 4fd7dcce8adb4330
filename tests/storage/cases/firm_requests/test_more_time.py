"""Requests for more time on a deficiency letter or a permit."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

import pytest

from services.cases.contract.operations.deficiencies import (
    CloseUnanswered,
    ListUnanswered,
    RequestInformation,
)
from services.cases.contract.operations.endings import ReportStart
from services.cases.contract.operations.firm_requests import (
    AnswerTimeRequest,
    ListFirmRequests,
    ListTimeRequests,
    RequestMoreTime,
    WithdrawFirmRequest,
)
from services.cases.contract.operations.queue import GetQueueCounts
from services.cases.contract.operations.sent_letters import WithdrawLetter
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import MissingItem
from services.chassis.clock import OSLO
from services.chassis.norway import end_of_day, start_of_day
from tests.storage.cases.desk import Desk, reasons
from tests.storage.cases.people import CASEWORKER, FIRM, OTHER_STAFF, READER, STRANGER

DUE, WANTED = date(2026, 9, 21), date(2026, 11, 2)
LAPSES, LATER_START = date(2029, 9, 7), date(2030, 5, 1)


@pytest.fixture
def case(desk: Desk) -> CaseView:
    """A case whose deficiency letter is due on `DUE`."""
    desk.at(datetime(2026, 9, 7, 9, tzinfo=OSLO))
    return desk.asked("Kart", due_on=DUE)


def more_time(case: CaseView, until: date = WANTED) -> RequestMoreTime:
    return RequestMoreTime(case_id=case.case_id, until=until, reason="Landmåleren er syk")


def ask(desk: Desk, case: CaseView, until: date = WANTED) -> str:
    return desk.ask(more_time(case, until), FIRM).firm_request_id


def answer(request_id: str, **values: Any) -> AnswerTimeRequest:
    return AnswerTimeRequest(firm_request_id=request_id, **{"grant": True, **values})


def go_to(desk: Desk, day: date) -> None:
    desk.at(start_of_day(day) + timedelta(hours=9))
    desk.swept("expire_requests")
    desk.sweep_all()


def test_staff_see_the_request_and_grant_it_in_one_step(desk: Desk, case: CaseView) -> None:
    request_id = ask(desk, case)
    [listed] = desk.ask(ListTimeRequests(), CASEWORKER).items
    assert (listed.kind, listed.until, listed.deadline) == ("letter", WANTED, end_of_day(DUE))
    assert (
        desk.look(case, CASEWORKER).requests == desk.ask(ListFirmRequests(), FIRM).items == [listed]
    )
    assert desk.ask(GetQueueCounts(), CASEWORKER).time_requests == 1
    assert desk.refused(more_time(case), FIRM).code == "AlreadyRequested"

    assert desk.ask(answer(request_id), CASEWORKER).state == "granted"

    now = desk.look(case)
    assert now.due_at == now.deficiencies[0].due_at == end_of_day(WANTED)
    assert desk.ask(GetQueueCounts(), CASEWORKER).time_requests == 0
    assert [each["settled"] for each in desk.told("time_request_settled")] == ["granted"]
    assert desk.refused(answer(request_id), CASEWORKER).code == "FirmRequestSettled"


def test_refusal_needs_a_reason_and_is_final(desk: Desk, case: CaseView) -> None:
    request_id = ask(desk, case)
    unexplained = desk.refused(answer(request_id, grant=False), CASEWORKER)
    assert [each.code for each in unexplained.errors] == ["why_refused"]
    desk.ask(answer(request_id, grant=False, reason="Haster"), CASEWORKER)
    now = desk.look(case)
    assert (now.due_at, now.time_limit, now.requests[0].answer) == (end_of_day(DUE), None, "Haster")
    assert desk.refused(more_time(case), FIRM).code == "AlreadyRequested"


@pytest.mark.parametrize(
    ("until", "code"),
    [(DUE, "not_after_deadline"), (DUE + timedelta(weeks=12, days=1), "letter_extension_too_long")],
)
def test_new_date_is_checked(desk: Desk, case: CaseView, until: date, code: str) -> None:
    assert [each.code for each in desk.refused(more_time(case, until), FIRM).errors] == [code]
    granted = answer(ask(desk, case), until=until)
    assert [each.code for each in desk.refused(granted, CASEWORKER).errors] == [code]


def test_case_cannot_be_closed_while_a_request_waits(desk: Desk, case: CaseView) -> None:
    go_to(desk, date(2026, 9, 22))
    go_to(desk, date(2026, 10, 20))
    assert desk.ask(ListUnanswered(), CASEWORKER).items[0].closable
    request_id = ask(desk, case)
    close = CloseUnanswered(case_id=case.case_id, reason="Uten svar")

    assert reasons(desk.look(case, CASEWORKER))["close_unanswered"] == "time_requested"
    assert desk.refused(close, CASEWORKER).code == "ActionNotOpen"
    assert not desk.ask(ListUnanswered(), CASEWORKER).items[0].closable

    desk.ask(WithdrawFirmRequest(firm_request_id=request_id), FIRM)
    assert desk.ask(close, CASEWORKER).status == "closed_unanswered"


def test_unanswered_request_expires_on_the_requested_day(desk: Desk, case: CaseView) -> None:
    ask(desk, case)
    go_to(desk, WANTED)
    assert desk.told("letter_reminded") == []
    go_to(desk, WANTED + timedelta(days=1))
    assert [each["settled"] for each in desk.told("time_request_settled")] == ["expired"]
    assert [each["when"] for each in desk.told("letter_reminded")] == ["overdue"]


def test_request_does_not_carry_over_to_the_next_letter(desk: Desk, case: CaseView) -> None:
    request_id = ask(desk, case)
    desk.ask(WithdrawLetter(case_id=case.case_id, reason="Trengs ikke"), CASEWORKER)
    desk.later(minutes=1)
    desk.ask(
        RequestInformation(case_id=case.case_id, missing=[MissingItem(text="Snitt")]), CASEWORKER
    )
    assert desk.look(case).requests[0].state == "obsolete"
    assert desk.refused(answer(request_id), CASEWORKER).code == "FirmRequestSettled"


def test_permit_does_not_lapse_while_a_request_waits(desk: Desk, approved: CaseView) -> None:
    assert approved.lapses_at == end_of_day(LAPSES)
    go_to(desk, date(2029, 8, 24))
    request_id = ask(desk, approved, LATER_START)
    go_to(desk, date(2029, 10, 1))
    assert desk.look(approved).status == "approved"

    desk.ask(answer(request_id), CASEWORKER)

    assert desk.look(approved).lapses_at == end_of_day(LATER_START)
    go_to(desk, date(2030, 4, 18))
    assert len(desk.told("lapse_warned")) == 2
    go_to(desk, date(2030, 5, 3))
    assert desk.look(approved).status == "lapsed"


def test_started_work_needs_no_more_time(desk: Desk, approved: CaseView) -> None:
    ask(desk, approved, LATER_START)
    desk.ask(ReportStart(case_id=approved.case_id), FIRM)
    assert desk.ask(ListTimeRequests(), CASEWORKER).items == []
    assert (desk.swept("expire_requests"), desk.swept("expire_requests")) == (1, 0)
    assert desk.refused(more_time(approved, LATER_START), FIRM).code == "ActionNotOpen"


def test_others_cannot_see_or_settle_the_request(desk: Desk, case: CaseView) -> None:
    assert desk.refused(more_time(case), READER).code == "RoleMissing"
    request_id = ask(desk, case)
    withdraw = WithdrawFirmRequest(firm_request_id=request_id)
    assert desk.refused(withdraw, STRANGER).code == "FirmRequestNotFound"
    assert desk.refused(answer(request_id), OTHER_STAFF).code == "FirmRequestNotFound"
    assert desk.ask(ListFirmRequests(), STRANGER).items == []
    assert desk.ask(ListTimeRequests(), OTHER_STAFF).items == []
