"""Requests for more time on a deficiency letter or a permit."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

import pytest

from services.cases.contract.operations.appeals import AppealDecision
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
from services.cases.contract.operations.orders import CancelOrder
from services.cases.contract.operations.queue import GetQueueCounts
from services.cases.contract.operations.sent_letters import SetAnswerDate, WithdrawLetter
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import MissingItem
from services.chassis.clock import OSLO
from services.chassis.norway import end_of_day, start_of_day
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.ordering import FRIDAY, ordering
from tests.storage.cases.people import (
    CASEWORKER,
    COLLEAGUE,
    ELSEWHERE,
    FIRM,
    OTHER_STAFF,
    READER,
    STRANGER,
)
from tests.storage.cases.test_own_data import taken_out

DUE, WANTED = date(2026, 9, 21), date(2026, 11, 2)
LAPSES, LATER_START = date(2029, 9, 7), date(2030, 5, 1)


@pytest.fixture
def case(driver: Driver) -> CaseView:
    """A case whose deficiency letter is due on `DUE`."""
    driver.at(datetime(2026, 9, 7, 9, tzinfo=OSLO))
    return driver.asked("Kart", due_on=DUE)


def more_time(case: CaseView, until: date = WANTED) -> RequestMoreTime:
    return RequestMoreTime(case_id=case.case_id, until=until, reason="Landmåleren er syk")


def request_time(driver: Driver, case: CaseView, until: date = WANTED) -> str:
    return driver.request(more_time(case, until), FIRM).firm_request_id


def answer(request_id: str, **values: Any) -> AnswerTimeRequest:
    return AnswerTimeRequest(firm_request_id=request_id, **{"grant": True, **values})


def go_to(driver: Driver, day: date) -> None:
    driver.at(start_of_day(day) + timedelta(hours=9))
    driver.run_task("expire_requests")
    driver.sweep_all()


def test_staff_see_the_request_and_grant_it_in_one_step(driver: Driver, case: CaseView) -> None:
    request_id = request_time(driver, case)
    [listed] = driver.request(ListTimeRequests(), CASEWORKER).items
    assert (listed.kind, listed.until, listed.deadline) == ("letter", WANTED, end_of_day(DUE))
    assert (
        driver.look(case, CASEWORKER).requests
        == driver.request(ListFirmRequests(), FIRM).items
        == [listed]
    )
    assert driver.request(GetQueueCounts(), CASEWORKER).time_requests == 1
    assert driver.refused(more_time(case), FIRM).code == "AlreadyRequested"

    assert driver.request(answer(request_id), CASEWORKER).state == "granted"

    now = driver.look(case)
    assert now.due_at == now.deficiencies[0].due_at == end_of_day(WANTED)
    assert driver.request(GetQueueCounts(), CASEWORKER).time_requests == 0
    assert [each["settled"] for each in driver.published("time_request_settled")] == ["granted"]
    assert driver.refused(answer(request_id), CASEWORKER).code == "FirmRequestSettled"
    assert driver.noted(case, "time_requested") == [
        {"until": "2026-11-02", "reason": "Landmåleren er syk"}
    ]
    assert driver.noted(case, "time_granted") == [{"until": "2026-11-02", "reason": ""}]


def test_refusal_needs_a_reason_and_is_final(driver: Driver, case: CaseView) -> None:
    request_id = request_time(driver, case)
    unexplained = driver.refused(answer(request_id, grant=False), CASEWORKER)
    assert [each.code for each in unexplained.errors] == ["why_refused"]
    driver.request(answer(request_id, grant=False, reason="Haster"), CASEWORKER)
    now = driver.look(case)
    assert (now.due_at, now.time_limit, now.requests[0].answer) == (end_of_day(DUE), None, "Haster")
    assert driver.refused(more_time(case), FIRM).code == "AlreadyRequested"
    driver.request(SetAnswerDate(case_id=case.case_id, due_on=date(2026, 9, 28)), CASEWORKER)
    assert driver.request(more_time(case), FIRM).state == "waiting", "it is another deadline"


@pytest.mark.parametrize(
    ("until", "code"),
    [(DUE, "not_after_deadline"), (DUE + timedelta(weeks=12, days=1), "letter_extension_too_long")],
)
def test_new_date_is_checked(driver: Driver, case: CaseView, until: date, code: str) -> None:
    assert [each.code for each in driver.refused(more_time(case, until), FIRM).errors] == [code]
    granted = answer(request_time(driver, case), until=until)
    assert [each.code for each in driver.refused(granted, CASEWORKER).errors] == [code]


def test_case_cannot_be_closed_while_a_request_waits(driver: Driver, case: CaseView) -> None:
    go_to(driver, date(2026, 9, 22))
    go_to(driver, date(2026, 10, 20))
    assert driver.request(ListUnanswered(), CASEWORKER).items[0].closable
    request_id = request_time(driver, case)
    close = CloseUnanswered(case_id=case.case_id, reason="Uten svar")

    assert reasons(driver.look(case, CASEWORKER))["close_unanswered"] == "time_requested"
    assert driver.refused(close, CASEWORKER).code == "ActionNotOpen"
    assert not driver.request(ListUnanswered(), CASEWORKER).items[0].closable

    driver.request(WithdrawFirmRequest(firm_request_id=request_id), FIRM)
    assert driver.request(close, CASEWORKER).status == "closed_unanswered"


def test_unanswered_request_expires_on_the_requested_day(driver: Driver, case: CaseView) -> None:
    request_time(driver, case)
    go_to(driver, WANTED)
    assert driver.published("letter_reminded") == []
    go_to(driver, WANTED + timedelta(days=1))
    assert [each["settled"] for each in driver.published("time_request_settled")] == ["expired"]
    assert [each["when"] for each in driver.published("letter_reminded")] == ["overdue"]


def test_request_does_not_carry_over_to_the_next_letter(driver: Driver, case: CaseView) -> None:
    driver.asked("Et brev i en annen sak")
    request_id = request_time(driver, case)
    driver.request(WithdrawLetter(case_id=case.case_id, reason="Trengs ikke"), CASEWORKER)
    driver.later(minutes=1)
    driver.request(
        RequestInformation(case_id=case.case_id, missing=[MissingItem(text="Snitt")]), CASEWORKER
    )
    assert driver.look(case).requests[0].state == "obsolete"
    assert driver.refused(answer(request_id), CASEWORKER).code == "FirmRequestSettled"


def test_permit_does_not_lapse_while_a_request_waits(driver: Driver, approved: CaseView) -> None:
    assert approved.lapses_at == end_of_day(LAPSES)
    go_to(driver, date(2029, 8, 24))
    request_id = request_time(driver, approved, LATER_START)
    go_to(driver, date(2029, 10, 1))
    assert driver.look(approved).status == "approved"

    driver.request(answer(request_id), CASEWORKER)

    assert driver.look(approved).lapses_at == end_of_day(LATER_START)
    go_to(driver, date(2030, 4, 18))
    assert len(driver.published("lapse_warned")) == 2
    go_to(driver, date(2030, 5, 3))
    assert driver.look(approved).status == "lapsed"


def test_a_request_can_be_granted_during_an_appeal(driver: Driver, approved: CaseView) -> None:
    request_id = request_time(driver, approved, LATER_START)
    driver.request(AppealDecision(case_id=approved.case_id, text="Vilkåret er urimelig"), FIRM)
    driver.run_task("expire_requests")
    driver.request(answer(request_id), CASEWORKER)

    assert driver.look(approved).lapses_at == end_of_day(LATER_START)


def test_an_order_does_not_end_a_request(driver: Driver, approved: CaseView) -> None:
    request_time(driver, approved, LATER_START)
    driver.request(ordering(approved), FIRM)

    assert len(driver.request(ListTimeRequests(), CASEWORKER).items) == 1


@pytest.mark.parametrize(("is_cancelled", "status"), [(False, "approved"), (True, "lapsed")])
def test_an_order_stops_the_lapse_unless_it_is_cancelled(driver, approved, is_cancelled, status):
    order = driver.request(ordering(approved), FIRM)
    driver.request(ordering(driver.decided(outcome="approved"), FRIDAY), FIRM)
    if is_cancelled:
        driver.request(CancelOrder(order_id=order.order_id), FIRM)
    go_to(driver, date(2029, 8, 25))
    go_to(driver, date(2029, 10, 1))

    assert driver.look(approved).status == status


def test_started_work_needs_no_more_time(driver: Driver, approved: CaseView) -> None:
    request_time(driver, approved, LATER_START)
    driver.request(ReportStart(case_id=approved.case_id), FIRM)
    assert driver.request(ListTimeRequests(), CASEWORKER).items == []
    assert (driver.run_task("expire_requests"), driver.run_task("expire_requests")) == (1, 0)
    assert driver.refused(more_time(approved, LATER_START), FIRM).code == "ActionNotOpen"


def test_others_cannot_see_or_settle_the_request(driver: Driver, case: CaseView) -> None:
    assert driver.refused(more_time(case), READER).code == "RoleMissing"
    request_id = request_time(driver, case)
    withdraw = WithdrawFirmRequest(firm_request_id=request_id)
    assert driver.refused(withdraw, STRANGER).code == "FirmRequestNotFound"
    assert driver.refused(answer(request_id), OTHER_STAFF).code == "FirmRequestNotFound"
    assert driver.request(ListFirmRequests(), STRANGER).items == []
    assert driver.request(ListTimeRequests(), OTHER_STAFF).items == []
    assert driver.request(ListFirmRequests(), ELSEWHERE).items == []
    assert driver.request(GetQueueCounts(), OTHER_STAFF).time_requests == 0


def test_twelve_more_weeks_can_be_requested_until_their_last_day(
    driver: Driver, case: CaseView
) -> None:
    last_day = date(2026, 12, 14)
    go_to(driver, last_day)
    assert driver.look(case).time_limit.latest == last_day
    assert driver.request(more_time(case, last_day), FIRM).state == "waiting"


def test_a_request_is_obsolete_once_staff_set_the_requested_day(
    driver: Driver, case: CaseView
) -> None:
    request_time(driver, case)
    driver.request(SetAnswerDate(case_id=case.case_id, due_on=WANTED), CASEWORKER)
    assert driver.look(case).requests[0].state == "obsolete"


def test_a_request_stops_no_reminder_on_another_case(driver: Driver, case: CaseView) -> None:
    other = driver.asked(due_on=DUE)
    request_time(driver, case)
    go_to(driver, date(2026, 9, 22))
    assert [each["case_id"] for each in driver.published("letter_reminded")] == [other.case_id]


def test_a_settled_request_is_listed_for_30_days(driver: Driver, case: CaseView) -> None:
    driver.request(answer(request_time(driver, case)), CASEWORKER)
    for days, count in ((29, 1), (2, 0)):
        driver.later(days=days)
        assert len(driver.request(ListFirmRequests(), FIRM).items) == count


def test_a_request_is_in_its_authors_export_only(driver: Driver, case: CaseView) -> None:
    request_time(driver, case)
    assert "Landmåleren er syk" in str(taken_out(driver, FIRM))
    assert taken_out(driver, COLLEAGUE) == taken_out(driver, ELSEWHERE) == []
