"""Firm and zone calendars: entry dates and visibility."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

import pytest

from services.cases.contract.operations.calendar import GetCalendar
from services.cases.contract.operations.completion import DeliverCompletion
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.duties import AnswerDuty
from services.cases.contract.operations.endings import ReportStart
from services.cases.contract.operations.orders import CancelOrder, PlaceOrder
from services.cases.contract.types.calendar import CalendarEntry
from services.cases.contract.types.case import CaseView
from services.chassis.clock import OSLO
from services.chassis.i18n import last_day
from services.chassis.messages import Actor
from tests.storage.cases.complete_forms import COMPLETE
from tests.storage.cases.driver import Driver
from tests.storage.cases.ordering import MONDAY, THURSDAY, TOLD, ZONE
from tests.storage.cases.people import CASEWORKER, EDITOR, ELSEWHERE, FIRM, OTHER_STAFF, STRANGER

STARTS = date.fromisoformat(COMPLETE["RORM"]["planned_start"])
A_DAY = timedelta(days=1)


def calendar(
    driver: Driver, actor: Actor, first: date, last: date, zone: str = ""
) -> list[CalendarEntry]:
    """Return the calendar entries between the two dates."""
    return driver.request(GetCalendar(from_=first, to=last, zone=zone), actor).items


def ordered(driver: Driver, case: CaseView) -> str:
    """Order a shut-off on the Thursday and return its id."""
    wanted = {"date": THURSDAY}
    request = PlaceOrder.model_validate(
        {"case_id": case.case_id, "kind": "shut_off", "wanted": wanted, "details": TOLD}
    )
    return driver.request(request, FIRM).order_id


def test_week_shows_orders_to_firm_and_zone(driver: Driver, approved: CaseView) -> None:
    order_id = ordered(driver, approved)
    (entry,) = driver.request(GetCalendar(), FIRM).items
    assert (entry.kind, entry.entry_id, entry.day) == ("order", order_id, THURSDAY)
    assert entry.hours is not None
    assert (entry.hours.from_, entry.status, entry.revision) == (time(8), "sent", 1)
    week = (MONDAY.date(), date(2026, 9, 13))
    assert calendar(driver, ZONE, *week, zone="sentrum") == [entry]
    assert calendar(driver, ZONE, *week, zone="nord") == []
    for nobody in (STRANGER, ELSEWHERE, OTHER_STAFF, EDITOR):
        assert calendar(driver, nobody, *week) == []
    driver.request(CancelOrder(order_id=order_id), FIRM)
    (gone,) = calendar(driver, FIRM, *week)
    assert (gone.status, gone.revision) == ("cancelled", 2)


def test_planned_start_is_shown_until_the_work_is_done(driver: Driver, approved: CaseView) -> None:
    for reader in (FIRM, ZONE):
        (entry,) = calendar(driver, reader, STARTS, STARTS)
        assert (entry.kind, entry.case.case_id, entry.begun) == ("start", approved.case_id, False)
    assert calendar(driver, STRANGER, STARTS, STARTS) == []
    for beside in (STARTS - A_DAY, STARTS + A_DAY):
        assert calendar(driver, FIRM, beside, beside) == []
    driver.request(ReportStart(case_id=approved.case_id), FIRM)
    assert calendar(driver, ZONE, STARTS, STARTS)[0].begun
    driver.request(DeliverCompletion(case_id=approved.case_id), FIRM)
    assert calendar(driver, ZONE, STARTS, STARTS) == []


def test_deadline_is_shown_on_its_last_day_to_the_firm_only(driver: Driver) -> None:
    driver.at(datetime(2026, 9, 7, 9, tzinfo=OSLO))
    last = date(2026, 9, 28)
    requested = driver.asked(due_on=last)
    (entry,) = calendar(driver, FIRM, last, last)
    assert (entry.kind, entry.entry_id, entry.hours) == ("answer", requested.case_id, None)
    assert entry.day == last
    assert calendar(driver, FIRM, date(2026, 9, 29), date(2026, 9, 30)) == []
    assert calendar(driver, CASEWORKER, last, last) == []
    assert calendar(driver, STRANGER, last, last) == []
    assert calendar(driver, FIRM, last - A_DAY, last - A_DAY) == []


def test_obligation_is_shown_on_its_last_day_until_it_is_answered(driver: Driver) -> None:
    driver.at(MONDAY)
    duty = next(
        each
        for each in driver.decided("PASL-FETT", "approved").duties
        if each.code == "separator_report"
    )
    day = last_day(duty.due_at)
    (entry,) = calendar(driver, FIRM, day, day)
    assert (entry.kind, entry.entry_id, entry.title) == ("duty", duty.duty_id, duty.label)
    assert entry.day == day
    assert calendar(driver, ZONE, day, day) == calendar(driver, STRANGER, day, day) == []
    for beside in (day - A_DAY, day + A_DAY):
        assert duty.duty_id not in {
            each.entry_id for each in calendar(driver, FIRM, beside, beside)
        }
    answer = AnswerDuty(case_id=duty.case.case_id, duty_id=duty.duty_id, text="Tømt")
    driver.request(answer, FIRM)
    assert calendar(driver, FIRM, day, day) == []


def test_final_documentation_deadline_is_shown(driver: Driver, approved: CaseView) -> None:
    driver.request(
        SendMessage(case_id=approved.case_id, kind="question", text="Hvor er kummen?"), FIRM
    )
    assert calendar(driver, FIRM, MONDAY.date(), THURSDAY) == [], "a question is the utility's turn"
    done = driver.request(DeliverCompletion(case_id=approved.case_id), FIRM)
    assert done.due_at is not None
    found = calendar(driver, FIRM, MONDAY.date(), date(2026, 12, 31))
    assert [entry.kind for entry in found] == ["documentation"]


def test_this_week_runs_from_monday_to_sunday(driver: Driver, approved: CaseView) -> None:
    ordered(driver, approved)
    for today, shown in ((6, []), (13, [THURSDAY]), (14, [])):
        driver.at(datetime(2026, 9, today, 12, tzinfo=OSLO))
        assert [entry.day for entry in driver.request(GetCalendar(), FIRM).items] == shown


@pytest.mark.usefixtures("approved")
def test_calendar_has_at_most_120_days_and_only_the_zones_starts(driver):
    for days, zone, shown in ((120, "sentrum", 1), (121, "sentrum", 0), (0, "nord", 0)):
        assert len(calendar(driver, ZONE, STARTS - days * A_DAY, STARTS, zone)) == shown
