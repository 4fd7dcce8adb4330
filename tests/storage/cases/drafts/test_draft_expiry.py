"""Inactive drafts expire, always after an advance warning."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from services.cases.contract.operations.drafts import CreateCase, SaveForm, SubmitCase
from services.cases.contract.operations.parties import TakeContact
from services.cases.contract.types.case import CaseView
from services.cases.model import DraftChange
from services.chassis import clock
from services.chassis.db.transaction import begin
from tests.storage.cases.desk import Desk
from tests.storage.cases.people import COLLEAGUE, FIRM, SYSTEM


def _begun(desk: Desk, **values: Any) -> CaseView:
    case = desk.ask(CreateCase(type="RORM"), FIRM)
    return desk.ask(SaveForm(case_id=case.case_id, version=case.version, values=values), FIRM)


def _told(desk: Desk) -> list[str]:
    return [each["told"].partition(".")[0] for each in desk.told("draft_")]


def test_draft_is_warned_after_76_days_and_expires_after_90(desk: Desk) -> None:
    case = _begun(desk, description="Glemt", owner_name="Per Eier")
    desk.later(days=75)
    desk.swept("expire_drafts")
    assert _told(desk) == []
    desk.later(days=1, minutes=1)
    for _ in range(2):
        desk.swept("expire_drafts")
    assert _told(desk) == ["draft_expiring"], "once"
    expires = datetime.fromisoformat(desk.told("draft_expiring")[0]["expires_at"])
    assert timedelta(days=13) < expires - clock.now() <= timedelta(days=14)
    desk.later(days=13)
    desk.swept("expire_drafts")
    assert desk.look(case).status == "draft"
    desk.later(days=1, minutes=1)
    desk.swept("expire_drafts")
    gone = desk.look(case)
    assert (gone.status, gone.values, gone.place) == ("withdrawn", {}, "")
    assert _told(desk) == ["draft_expiring", "draft_expired"]


def test_saving_restarts_the_expiry_period(desk: Desk) -> None:
    case = _begun(desk, description="Nesten glemt")
    desk.later(days=80)
    desk.swept("expire_drafts")
    again = SaveForm(case_id=case.case_id, version=case.version + 1, values={"description": "Nei"})
    desk.ask(again, FIRM)
    desk.later(days=75)
    desk.swept("expire_drafts")
    assert desk.look(case).values == {"responsible_name": FIRM.name, "description": "Nei"}
    assert _told(desk) == ["draft_expiring"]
    desk.later(days=2)
    desk.swept("expire_drafts")
    assert _told(desk) == ["draft_expiring"] * 2


def test_draft_taken_over_after_the_warning_does_not_expire(desk: Desk) -> None:
    case = _begun(desk, description="Nesten glemt")
    desk.later(days=80)
    desk.swept("expire_drafts")
    desk.ask(TakeContact(case_id=case.case_id), COLLEAGUE)
    desk.later(days=15)
    desk.swept("expire_drafts")
    assert (desk.look(case).status, _told(desk)) == ("draft", ["draft_expiring"])


def test_task_that_has_not_run_for_months_still_warns_first(desk: Desk) -> None:
    case = _begun(desk, description="Lenge")
    desk.later(days=400)
    for _ in range(3):
        desk.swept("expire_drafts")
    assert desk.look(case).status == "draft"
    desk.later(days=14, minutes=1)
    desk.swept("expire_drafts")
    assert desk.look(case).status == "withdrawn"


def test_draft_versions_of_a_submitted_case_are_purged_and_the_case_stays(desk: Desk) -> None:
    draft = desk.draft()
    desk.ask(SubmitCase(case_id=draft.case_id), FIRM)
    kept = _begun(desk, description="Fortsatt utkast")
    desk.swept("expire_drafts")
    with begin(SYSTEM) as work:
        left = {change.case_id for change in work.session.query(DraftChange)}
    assert left == {kept.case_id}
    assert desk.look(draft).values["description"]


def test_a_late_warning_names_a_day_two_weeks_ahead(desk: Desk) -> None:
    _begun(desk, description="Lenge")
    desk.later(days=400)
    desk.swept("expire_drafts")
    (told,) = desk.told("draft_expiring")
    left = datetime.fromisoformat(told["expires_at"]) - clock.now()
    assert timedelta(days=13, hours=23) < left <= timedelta(days=14)


def test_submitted_case_does_not_expire(desk: Desk) -> None:
    case = desk.submitted()
    for days in (80, 15):
        desk.later(days=days)
        desk.swept("expire_drafts")
    assert (desk.look(case).status, _told(desk)) == ("received", [])
