"""Go-live: the portal accepts applications from Monday 13 March 2023, and drafts before that."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from services.cases.contract.operations.catalogue import GetCaseType, ListCaseTypes
from services.cases.contract.operations.drafts import SubmitCase
from services.cases.contract.operations.freezes import GetNotices
from services.cases.contract.operations.privacy import ListTrail
from services.cases.contract.operations.rules import GetRules, SetRules
from services.chassis.clock import OSLO
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.people import (
    ADMINISTRATOR,
    BERGEN,
    CASEWORKER,
    ELSEWHERE,
    FIRM,
    SYSTEM,
    TRAINING,
)

OPENS = datetime(2023, 3, 13, 7, tzinfo=OSLO)
MOMENT = timedelta(seconds=1)


@pytest.fixture
def closed(driver: Driver) -> Driver:
    """Set the clock to a month before the portal opens."""
    driver.at(datetime(2023, 2, 13, 12, tzinfo=OSLO))
    driver.request(SetRules(opens_at=OPENS), ADMINISTRATOR)
    return driver


def test_drafts_are_allowed_before_opening_and_submissions_from_then_on(closed: Driver) -> None:
    case = closed.draft()
    submit = SubmitCase(case_id=case.case_id)
    assert reasons(closed.look(case))["submit"] == "utility_not_open"
    closed.at(OPENS - MOMENT)
    refusal = closed.refused(submit, FIRM)
    assert refusal.code == "UtilityNotOpen"
    assert datetime.fromisoformat(refusal.facts["opens_at"]) == OPENS
    assert closed.look(case).status == "draft"
    closed.at(OPENS)
    assert closed.request(submit, FIRM).status == "received"


def test_opening_date_does_not_affect_another_utility(closed: Driver) -> None:
    assert closed.submitted(actor=ELSEWHERE).status == "received"
    assert closed.request(GetRules(utility=TRAINING)).opens_at is None


def test_opening_date_can_be_changed_until_it_has_passed(closed: Driver) -> None:
    later = OPENS + timedelta(days=7)
    closed.request(SetRules(opens_at=later), ADMINISTRATOR)
    assert closed.request(GetRules(utility=BERGEN)).opens_at == later
    past = SetRules(opens_at=datetime(2023, 2, 1, tzinfo=OSLO))
    assert closed.refused(past, ADMINISTRATOR).facts == {"reason": "past"}
    assert closed.refused(SetRules(opens_at=OPENS), CASEWORKER).code == "RoleMissing"
    closed.at(later)
    again = SetRules(opens_at=later + timedelta(days=1))
    refusal = closed.refused(again, ADMINISTRATOR)
    assert (refusal.code, refusal.facts) == ("BadInterval", {"reason": "begun"})


def test_catalogue_shows_the_opening_date(closed: Driver) -> None:
    before = closed.request(ListCaseTypes(utility=BERGEN)).items
    assert {(kind.open, kind.opens_at) for kind in before} == {(False, OPENS)}
    assert closed.request(GetCaseType(utility=BERGEN, code="RORM")).opens_at == OPENS
    assert closed.request(GetNotices(utility=BERGEN)).opens_at == OPENS
    assert closed.request(GetNotices(utility=TRAINING)).opens_at is None
    closed.at(OPENS)
    assert all(kind.open for kind in closed.request(ListCaseTypes(utility=BERGEN)).items)
    assert closed.request(GetNotices(utility=BERGEN)).opens_at is None


def test_setup_sets_the_opening_date(driver: Driver) -> None:
    """Setup runs at every start and does not overwrite an administrator's later choice."""
    set_up = SetRules(utility=BERGEN, opens_at=OPENS)
    assert driver.request(set_up, SYSTEM).opens_at == OPENS
    assert driver.request(GetRules(utility=TRAINING)).opens_at is None
    driver.at(datetime(2023, 2, 13, tzinfo=OSLO))
    later = OPENS + timedelta(days=7)
    driver.request(SetRules(opens_at=later), ADMINISTRATOR)
    assert driver.request(set_up, SYSTEM).opens_at == later
    driver.request(SetRules(utility=TRAINING, transfer="new_application"), ADMINISTRATOR)
    assert driver.request(GetRules(utility=TRAINING)).transfer == "confirmed", "one's own alone"
    old_page = SetRules(
        transfer="new_application", seen=driver.request(GetRules(utility=BERGEN)).version
    )
    driver.request(SetRules(opens_at=later + timedelta(days=1)), ADMINISTRATOR)
    driver.request(SetRules(transfer="confirmed"), ADMINISTRATOR)
    assert driver.refused(old_page, ADMINISTRATOR).code == "Overtaken"


def test_audit_log_records_the_new_and_previous_rules(closed: Driver) -> None:
    closed.request(SetRules(transfer="new_application"), ADMINISTRATOR)
    entries = closed.request(ListTrail(), ADMINISTRATOR).items
    facts = [entry.facts for entry in entries if entry.tag == "rules_set"]
    assert [(each["before"]["transfer"], each["after"]["transfer"]) for each in facts] == [
        ("confirmed", "new_application"),
        ("confirmed", "confirmed"),
    ]


def test_opening_at_once_is_published_and_cannot_be_repeated(closed):
    opened = closed.request(SetRules(open_now=True), ADMINISTRATOR)
    assert closed.submitted().status == "received"
    assert closed.request(SetRules(open_now=True), ADMINISTRATOR).opens_at == opened.opens_at
    assert [each["kind"] for each in closed.published("reference_data_changed")] == ["rules"] * 2
