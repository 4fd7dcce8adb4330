"""Appeals that staff register, reopen or link to their decision."""

from __future__ import annotations

from datetime import date

import pytest

from services.cases.contract.operations.appeals import (
    AppealDecision,
    OverturnDecision,
    RejectAppeal,
)
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.endings import ReopenCase
from services.cases.contract.operations.staff_cases import (
    CancelRegistration,
    LinkAppeal,
    ListUnlinkedAppeals,
)
from services.cases.contract.types.case import CaseView
from services.cases.model import Case
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from tests.storage.cases.driver import Driver
from tests.storage.cases.on_paper import approve, registered, registration
from tests.storage.cases.parties.test_parties import know
from tests.storage.cases.parties.test_transfers import transfer
from tests.storage.cases.people import APPROVER, CASEWORKER, FIRM, OTHER_STAFF, SYSTEM


def unlinked(driver: Driver, decided: CaseView) -> CaseView:
    """Register an appeal as release 0.4 did, without filing it on the decided case."""
    appeal = registered(driver, "KLAGE")
    with begin(SYSTEM) as work:
        row = work.session.get_one(Case, appeal.case_id)
        row.form = {**row.form, "followed_case": decided.number}
    return appeal


def listed(driver: Driver, actor: Actor = CASEWORKER) -> dict[str, bool]:
    """Return whether each unlinked appeal can be linked, by its case id."""
    items = driver.request(ListUnlinkedAppeals(), actor).items
    return {each.appeal.case_id: each.can_be_linked for each in items}


@pytest.mark.parametrize(("day", "state"), [(28, "in_time"), (29, "late")])
def test_an_appeal_that_arrived_on_the_last_day_is_in_time(
    driver: Driver, approved: CaseView, day: int, state: str
) -> None:
    driver.later(days=30)
    appeal = AppealDecision(
        case_id=approved.case_id, text="Uenig", registered={"received_on": date(2026, 9, day)}
    )
    assert driver.request(appeal, CASEWORKER).appeal.state == state


def test_an_appeal_is_neither_older_than_the_decision_nor_a_second_one(
    driver: Driver, approved: CaseView
) -> None:
    early, appeal = (registration("KLAGE", ago, followed_case=approved.number) for ago in (1, 0))
    assert driver.error_codes(early, CASEWORKER) == ["decided_after_appeal"]
    driver.request(appeal, CASEWORKER)
    assert driver.error_codes(appeal, CASEWORKER) == ["already_appealed"]


def test_cancelling_an_appeal_is_published_for_the_decided_case(
    driver: Driver, approved: CaseView
) -> None:
    appeal = registered(driver, "KLAGE", followed_case=approved.number)
    driver.request(CancelRegistration(case_id=appeal.case_id, reason="Feil sak"), CASEWORKER)
    [event] = driver.published("appeal_handled")
    assert (event["case_id"], event["step"]) == (approved.case_id, "cancelled")


def test_a_person_is_not_notified_of_a_withdrawal_when_a_neighbours_appeal_is_rejected(
    driver: Driver,
) -> None:
    case = approve(driver, registered(driver))
    appeal = registered(driver, "KLAGE", followed_case=case.number)
    driver.request(RejectAppeal(case_id=appeal.case_id, reason="Ikke part"), APPROVER)
    assert driver.noted(case, "notify_of_appeal", CASEWORKER) == [{}]
    assert driver.noted(case, "notify_of_withdrawn_appeal", CASEWORKER) == []


def test_only_staff_read_why_a_neighbours_appeal_was_rejected(
    driver: Driver, approved: CaseView
) -> None:
    appeal = registered(driver, "KLAGE", followed_case=approved.number)
    driver.request(RejectAppeal(case_id=appeal.case_id, reason="Ikke part"), APPROVER)
    assert [driver.look(approved, actor).appeal.reason for actor in (CASEWORKER, FIRM)] == [
        "Ikke part",
        "",
    ]


def test_a_firms_reopened_appeal_is_its_own_and_never_contests_a_later_decision(
    driver: Driver, approved: CaseView
) -> None:
    on = {"case_id": driver.submitted("KLAGE", followed_case=approved.number).case_id}
    reopen = ReopenCase(**on, reason="Avsluttet ved en feil")
    driver.request(WithdrawCase(**on), FIRM)
    driver.request(reopen, APPROVER)
    assert driver.look(approved).appeal.registered_for == "applicant"
    driver.request(OverturnDecision(**on, reason="Enig"), APPROVER)
    approve(driver, approved)
    assert driver.refused(reopen, APPROVER).code == "NothingToAppeal"


def test_only_running_appeals_that_name_a_case_are_listed_as_unlinked(
    driver: Driver, approved: CaseView
) -> None:
    waiting, cancelled = unlinked(driver, approved), unlinked(driver, approved)
    driver.request(CancelRegistration(case_id=cancelled.case_id, reason="Dublett"), CASEWORKER)
    registered(driver, "KLAGE")
    driver.submitted("REV", followed_case=approved.number)
    assert listed(driver) == {waiting.case_id: True}
    assert listed(driver, OTHER_STAFF) == {}


def test_an_appeal_that_cannot_be_linked_is_settled_by_hand_and_audited(
    driver: Driver, approved: CaseView
) -> None:
    registered(driver, "KLAGE", followed_case=approved.number)
    case_id = unlinked(driver, approved).case_id
    assert listed(driver) == {case_id: False}
    assert driver.refused(LinkAppeal(case_id=case_id), CASEWORKER).code == "NothingToAppeal"
    settle = LinkAppeal(case_id=case_id, settled_elsewhere=True)
    driver.request(settle, CASEWORKER)
    assert driver.refused(settle, CASEWORKER).code == "ActionNotOpen"
    assert driver.recorded("appeal_settled_elsewhere") == [(f"case:{case_id}", "signe", {})]


def test_a_neighbours_appeal_does_not_stop_a_firm_from_being_attached(driver: Driver) -> None:
    case = approve(driver, registered(driver))
    registered(driver, "KLAGE", followed_case=case.number)
    know(driver)
    assert driver.request(transfer(case, confirmations=[]), CASEWORKER).firm.name == "Sluk AS"
