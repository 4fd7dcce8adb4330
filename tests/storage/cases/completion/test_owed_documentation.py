"""Final documentation: deadlines, reminders and the review queue."""

from __future__ import annotations

from datetime import date, datetime

import pytest

from services.cases.contract.operations.completion import (
    CheckItem,
    DeliverCompletion,
    DeliverItem,
    ListUncheckedDocumentation,
)
from services.cases.contract.operations.endings import CloseCase
from services.cases.contract.operations.freezes import PlanFreeze
from services.cases.contract.types.case import CaseView
from services.cases.store import due
from services.chassis.clock import OSLO
from services.chassis.i18n import last_day
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import ADMINISTRATOR, CASEWORKER, FIRM, OTHER_STAFF

MONDAY = datetime(2026, 9, 7, 9, tzinfo=OSLO)


def _done(desk: Desk, completed_on: date | None = None) -> CaseView:
    case = desk.decided(outcome="approved")
    return desk.ask(DeliverCompletion(case_id=case.case_id, completed_on=completed_on), FIRM)


def _last_day(desk: Desk, case: CaseView) -> date | None:
    due_at = desk.look(case).due_at
    return last_day(due_at) if due_at else None


def test_work_that_is_reported_late_leaves_three_working_days(desk: Desk) -> None:
    """A firm is not marked as late at the moment it reports completion."""
    desk.at(MONDAY)
    case = _done(desk, date(2026, 8, 10))
    assert _last_day(desk, case) == date(2026, 9, 10)
    assert desk.swept("remind_of_documentation") == 0
    desk.at(datetime(2026, 9, 11, 0, 1, tzinfo=OSLO))
    assert desk.swept("remind_of_documentation") == 1
    assert desk.told("documentation_reminded")[0]["late"] is True


def test_reminded_cases_do_not_starve_the_rest_of_the_batch(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(due, "BATCH_SIZE", 1)
    desk.at(MONDAY)
    owing = {_done(desk).number for _ in range(3)}
    desk.asked("Mangler kart", due_on=date(2026, 9, 14))
    desk.later(days=9)
    while desk.swept("remind_of_documentation"):
        pass
    assert [each["late"] for each in desk.told("documentation_reminded")] == [False] * 3
    assert {each["number"] for each in desk.told("documentation_reminded")} == owing


def test_freeze_planned_later_moves_the_deadline(desk: Desk) -> None:
    desk.at(MONDAY)
    case = _done(desk)
    assert _last_day(desk, case) == date(2026, 9, 21)
    freeze = PlanFreeze(
        starts_at=datetime(2026, 9, 18, tzinfo=OSLO),
        ends_at=datetime(2026, 9, 28, tzinfo=OSLO),
        blocks=["supplements"],
        reason={"nb": "Flytting", "nn": "Flytting", "en": "Moving"},
    )
    desk.ask(freeze, ADMINISTRATOR.model_copy(update={"utility": OTHER_STAFF.utility}))
    assert _last_day(desk, case) == date(2026, 9, 21), "another utility's moves nothing"
    desk.ask(freeze, ADMINISTRATOR)
    assert _last_day(desk, case) == date(2026, 10, 1), "three working days after it"


def test_closed_case_has_no_documentation_deadline(desk: Desk) -> None:
    case = _done(desk)
    for item in case.checklist.items:
        desk.ask(DeliverItem(case_id=case.case_id, item=item.item, text="På papir"), FIRM)
    closed = desk.ask(CloseCase(case_id=case.case_id, sure=True), CASEWORKER)
    assert (closed.status, closed.due_at) == ("closed", None)


def test_delivered_items_await_review_before_the_work_is_completed(desk: Desk) -> None:
    desk.at(MONDAY)
    first, second, closed = (desk.decided(outcome="approved") for _ in range(3))
    for case in (first, second, closed):
        desk.later(hours=1)
        for item in desk.look(case).checklist.owed:
            desk.ask(DeliverItem(case_id=case.case_id, item=item.item, text="På papir"), FIRM)
    desk.ask(CloseCase(case_id=closed.case_id, sure=True), CASEWORKER)
    page = desk.ask(ListUncheckedDocumentation(limit=1), CASEWORKER)
    [waits] = page.items
    delivered = [each for each in desk.look(first).checklist.items if each.delivered_at]
    assert (waits.case.number, len(waits.parts)) == (first.number, len(delivered))
    [last] = desk.ask(ListUncheckedDocumentation(cursor=page.next or ""), CASEWORKER).items
    assert last.case.number == second.number
    for part in delivered:
        desk.ask(CheckItem(case_id=first.case_id, item=part.item, approved=True), CASEWORKER)
    left = desk.ask(ListUncheckedDocumentation(), CASEWORKER).items
    assert [each.case.number for each in left] == [second.number]
    assert desk.ask(ListUncheckedDocumentation(), OTHER_STAFF).items == []


def test_items_text_stays_delivered_when_its_file_is_rejected(desk: Desk) -> None:
    case = desk.decided(outcome="approved")
    file = desk.uploaded(case, "en.jpg")
    both = DeliverItem(
        case_id=case.case_id, item="trench_photos", text="Fra nord", document_ids=[file]
    )
    desk.ask(both, FIRM)
    desk.rejected(case, file)
    photos = desk.look(case).checklist.items[0]
    assert (photos.status, photos.text, photos.document_ids) == ("delivered", "Fra nord", [])


def test_freeze_does_not_extend_a_deadline_that_has_passed(desk: Desk) -> None:
    desk.at(MONDAY)
    case = _done(desk)
    desk.at(datetime(2026, 9, 23, 12, tzinfo=OSLO))
    freeze = PlanFreeze(
        starts_at=datetime(2026, 9, 18, tzinfo=OSLO),
        ends_at=datetime(2026, 9, 28, tzinfo=OSLO),
        blocks=["supplements"],
        reason={"nb": "Flytting"},
    )
    desk.ask(freeze, ADMINISTRATOR)
    assert _last_day(desk, case) == date(2026, 9, 21)


def test_case_reminded_long_ago_does_not_expire_like_a_draft(desk: Desk) -> None:
    desk.at(MONDAY)
    case = _done(desk, date(2026, 8, 10))
    desk.later(days=91)
    desk.swept("expire_drafts")
    assert (desk.look(case).status, desk.told("draft_expir")) == ("completion_reported", [])
