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
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import COLLEAGUE, FIRM, SYSTEM


def _begun(driver: Driver, **values: Any) -> CaseView:
    case = driver.request(CreateCase(type="RORM"), FIRM)
    return driver.request(SaveForm(case_id=case.case_id, version=case.version, values=values), FIRM)


def _told(driver: Driver) -> list[str]:
    return [each["told"].partition(".")[0] for each in driver.published("draft_")]


def test_draft_is_warned_after_76_days_and_expires_after_90(driver: Driver) -> None:
    case = _begun(driver, description="Glemt", owner_name="Per Eier")
    driver.later(days=75)
    driver.run_task("expire_drafts")
    assert _told(driver) == []
    driver.later(days=1, minutes=1)
    for _ in range(2):
        driver.run_task("expire_drafts")
    assert _told(driver) == ["draft_expiring"], "once"
    expires = datetime.fromisoformat(driver.published("draft_expiring")[0]["expires_at"])
    assert timedelta(days=13) < expires - clock.now() <= timedelta(days=14)
    driver.later(days=13)
    driver.run_task("expire_drafts")
    assert driver.look(case).status == "draft"
    driver.later(days=1, minutes=1)
    driver.run_task("expire_drafts")
    gone = driver.look(case)
    assert (gone.status, gone.values, gone.place) == ("withdrawn", {}, "")
    assert _told(driver) == ["draft_expiring", "draft_expired"]


def test_saving_restarts_the_expiry_period(driver: Driver) -> None:
    case = _begun(driver, description="Nesten glemt")
    driver.later(days=80)
    driver.run_task("expire_drafts")
    again = SaveForm(case_id=case.case_id, version=case.version + 1, values={"description": "Nei"})
    driver.request(again, FIRM)
    driver.later(days=75)
    driver.run_task("expire_drafts")
    assert driver.look(case).values == {"responsible_name": FIRM.name, "description": "Nei"}
    assert _told(driver) == ["draft_expiring"]
    driver.later(days=2)
    driver.run_task("expire_drafts")
    assert _told(driver) == ["draft_expiring"] * 2


def test_draft_taken_over_after_the_warning_does_not_expire(driver: Driver) -> None:
    case = _begun(driver, description="Nesten glemt")
    driver.later(days=80)
    driver.run_task("expire_drafts")
    driver.request(TakeContact(case_id=case.case_id), COLLEAGUE)
    driver.later(days=15)
    driver.run_task("expire_drafts")
    assert (driver.look(case).status, _told(driver)) == ("draft", ["draft_expiring"])


def test_task_that_has_not_run_for_months_still_warns_first(driver: Driver) -> None:
    case = _begun(driver, description="Lenge")
    driver.later(days=400)
    for days in (0, 0, 13):
        driver.later(days=days)
        driver.run_task("expire_drafts")
    assert driver.look(case).status == "draft"
    driver.later(days=1, minutes=1)
    driver.run_task("expire_drafts")
    assert driver.look(case).status == "withdrawn"


def test_draft_versions_of_a_submitted_case_are_purged_and_the_case_stays(driver: Driver) -> None:
    draft = driver.draft()
    driver.request(SubmitCase(case_id=draft.case_id), FIRM)
    kept = _begun(driver, description="Fortsatt utkast")
    driver.run_task("expire_drafts")
    with begin(SYSTEM) as work:
        left = {change.case_id for change in work.session.query(DraftChange)}
    assert left == {kept.case_id}
    assert driver.look(draft).values["description"]


def test_a_late_warning_names_a_day_two_weeks_ahead(driver: Driver) -> None:
    _begun(driver, description="Lenge")
    driver.later(days=400)
    driver.run_task("expire_drafts")
    (reported,) = driver.published("draft_expiring")
    left = datetime.fromisoformat(reported["expires_at"]) - clock.now()
    assert timedelta(days=13, hours=23) < left <= timedelta(days=14)


def test_submitted_case_does_not_expire(driver: Driver) -> None:
    case = driver.submitted()
    for days in (80, 15):
        driver.later(days=days)
        driver.run_task("expire_drafts")
    assert (driver.look(case).status, _told(driver)) == ("received", [])
