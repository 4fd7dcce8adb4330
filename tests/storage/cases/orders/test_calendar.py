"""Firm and zone calendars: entry dates and visibility."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta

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
from tests.storage.cases.desk import Desk
from tests.storage.cases.ordering import MONDAY, THURSDAY, TOLD, ZONE
from tests.storage.cases.people import CASEWORKER, EDITOR, ELSEWHERE, FIRM, OTHER_STAFF, STRANGER

STARTS = date.fromisoformat(COMPLETE["RORM"]["planned_start"])
A_DAY = timedelta(days=1)


def calendar(
    desk: Desk, actor: Actor, first: date, last: date, zone: str = ""
) -> list[CalendarEntry]:
    """Return the calendar entries between the two dates."""
    return desk.ask(GetCalendar(from_=first, to=last, zone=zone), actor).items


def ordered(desk: Desk, case: CaseView) -> str:
    """Order a shut-off on the Thursday and return its id."""
    wanted = {"date": THURSDAY}
    request = PlaceOrder.model_validate(
        {"case_id": case.case_id, "kind": "shut_off", "wanted": wanted, "details": TOLD}
    )
    return desk.ask(request, FIRM).order_id


def test_week_shows_orders_to_firm_and_zone(desk: Desk, approved: CaseView) -> None:
    order_id = ordered(desk, approved)
    (entry,) = desk.ask(GetCalendar(), FIRM).items
    assert (entry.kind, entry.entry_id, entry.day) == ("order", order_id, THURSDAY)
    assert entry.hours is not None
    assert (entry.hours.from_, entry.status, entry.revision) == (time(8), "sent", 1)
    week = (MONDAY.date(), date(2026, 9, 13))
    assert calendar(desk, ZONE, *week, zone="sentrum") == [entry]
    assert calendar(desk, ZONE, *week, zone="nord") == []
    for nobody in (STRANGER, ELSEWHERE, OTHER_STAFF, EDITOR):
        assert calendar(desk, nobody, *week) == []
    desk.ask(CancelOrder(order_id=order_id), FIRM)
    (gone,) = calendar(desk, FIRM, *week)
    assert (gone.status, gone.revision) == ("cancelled", 2)


def test_planned_start_is_shown_until_the_work_is_done(desk: Desk, approved: CaseView) -> None:
    for reader in (FIRM, ZONE):
        (entry,) = calendar(desk, reader, STARTS, STARTS)
        assert (entry.kind, entry.case.case_id, entry.begun) == ("start", approved.case_id, False)
    assert calendar(desk, STRANGER, STARTS, STARTS) == []
    for beside in (STARTS - A_DAY, STARTS + A_DAY):
        assert calendar(desk, FIRM, beside, beside) == []
    desk.ask(ReportStart(case_id=approved.case_id), FIRM)
    assert calendar(desk, ZONE, STARTS, STARTS)[0].begun
    desk.ask(DeliverCompletion(case_id=approved.case_id), FIRM)
    assert calendar(desk, ZONE, STARTS, STARTS) == []


def test_deadline_is_shown_on_its_last_day_to_the_firm_only(desk: Desk) -> None:
    desk.at(datetime(2026, 9, 7, 9, tzinfo=OSLO))
    last = date(2026, 9, 28)
    asked = desk.asked(due_on=last)
    (entry,) = calendar(desk, FIRM, last, last)
    assert (entry.kind, entry.entry_id, entry.hours) == ("answer", asked.case_id, None)
    assert entry.day == last
    assert calendar(desk, FIRM, date(2026, 9, 29), date(2026, 9, 30)) == []
    assert calendar(desk, CASEWORKER, last, last) == []
    assert calendar(desk, STRANGER, last, last) == []
    assert calendar(desk, FIRM, last - A_DAY, last - A_DAY) == []


def test_obligation_is_shown_on_its_last_day_until_it_is_answered(desk: Desk) -> None:
    desk.at(MONDAY)
    duty = next(
        each
        for each in desk.decided("PASL-FETT", "approved").duties
        if each.code == "separator_report"
    )
    day = last_day(duty.due_at)
    (entry,) = calendar(desk, FIRM, day, day)
    assert (entry.kind, entry.entry_id, entry.title) == ("duty", duty.duty_id, duty.label)
    assert entry.day == day
    assert calendar(desk, ZONE, day, day) == calendar(desk, STRANGER, day, day) == []
    for beside in (day - A_DAY, day + A_DAY):
        assert duty.duty_id not in {each.entry_id for each in calendar(desk, FIRM, beside, beside)}
    answer = AnswerDuty(case_id=duty.case.case_id, duty_id=duty.duty_id, text="Tømt")
    desk.ask(answer, FIRM)
    assert calendar(desk, FIRM, day, day) == []


def test_final_documentation_deadline_is_shown(desk: Desk, approved: CaseView) -> None:
    desk.ask(SendMessage(case_id=approved.case_id, kind="question", text="Hvor er kummen?"), FIRM)
    assert calendar(desk, FIRM, MONDAY.date(), THURSDAY) == [], "a question is the utility's turn"
    done = desk.ask(DeliverCompletion(case_id=approved.case_id), FIRM)
    assert done.due_at is not None
    found = calendar(desk, FIRM, MONDAY.date(), date(2026, 12, 31))
    assert [entry.kind for entry in found] == ["documentation"]


def test_this_week_runs_from_monday_to_sunday(desk: Desk, approved: CaseView) -> None:
    ordered(desk, approved)
    for today, shown in ((6, []), (13, [THURSDAY]), (14, [])):
        desk.at(datetime(2026, 9, today, 12, tzinfo=OSLO))
        assert [entry.day for entry in desk.ask(GetCalendar(), FIRM).items] == shown
