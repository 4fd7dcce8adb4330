"""A case is disposed of only under a rule that two people approved, once it is archived."""

from __future__ import annotations

from typing import Any

import pytest
from sqlalchemy import text

from services.cases.contract.events.endings import CaseClosed
from services.cases.contract.events.journal import CaseDisposed
from services.chassis.db.transaction import begin
from services.chassis.messages import RoleMissing
from services.chassis.objects import NoSuchObject
from services.documents.contract.operations import OpenContent
from services.documents.contract.operations.retention import (
    ApproveRetentionRule,
    EndRetentionRule,
    ListDisposals,
    ListRetentionRules,
    ProposeRetentionRule,
)
from services.documents.contract.retention import (
    OwnRetentionRule,
    RetentionRuleNotFound,
    RetentionRuleView,
)
from services.documents.files.sweeps import erase_removed
from services.documents.model import Base
from services.documents.retention.sweeps import order_disposals
from tests.storage.documents.access_requests import steps
from tests.storage.documents.archive import conftest as archive_fixtures
from tests.storage.documents.archive.driver import Driver
from tests.storage.documents.entries import (
    ARCHIVIST,
    AUDITOR,
    entered_in_other_case,
    shield,
)
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    CASE,
    NUMBER,
    SIRI,
    SYSTEM,
    about,
    audit_log,
    consume,
    run_operation,
    sent_events,
)
from tests.support.arkivmelding import receipt

driver = archive_fixtures.driver
DISPOSED = CaseDisposed(case_id=CASE, number=NUMBER, rule_id="any")


def proposed(years: int = 2, type: str = "RORM") -> RetentionRuleView:
    return run_operation(
        ProposeRetentionRule(type=type, years=years, basis="Plan 4.2"), ARCHIVIST
    ).items[-1]


def approved(**rule: Any) -> RetentionRuleView:
    return run_operation(
        ApproveRetentionRule(rule_id=proposed(**rule).rule_id), ADMINISTRATOR
    ).items[-1]


def close(status: str = "closed", **more: Any) -> None:
    consume(CaseClosed(**about(9, status, "nobody", **more), reason=""))


def run_task(task: Any = order_disposals) -> int:
    with begin(SYSTEM) as work:
        return task(work)


def reach() -> tuple[int, int]:
    [rule] = run_operation(ListRetentionRules(), AUDITOR).items
    return rule.due, rule.held


def test_a_case_is_deleted_and_logged_when_its_time_has_passed(driver: Driver) -> None:
    document_id = driver.file_new()
    key = run_operation(OpenContent(document_id=document_id), SIRI).key
    close()
    approved()
    driver.wait(days=725)
    assert run_task() == 0
    driver.wait(days=10)
    assert [run_task(), run_task()] == [1, 0]
    assert [each["case_id"] for each in sent_events("disposal_ordered.v1")] == [CASE]
    assert run_operation(ListDisposals(), AUDITOR).items == []

    shield(document_id)
    consume(DISPOSED, DISPOSED)
    assert run_task(erase_removed) == 1
    with pytest.raises(NoSuchObject):
        list(driver.store.get(key))
    with begin(SYSTEM) as work:
        naming = "SELECT true FROM {} AS row WHERE row::text ~ :ids"
        ids = {"ids": f"{CASE}|{document_id}"}
        left = [t for t in Base.metadata.tables if work.session.scalar(text(naming.format(t)), ids)]
    assert left == ["disposal"]
    [logged] = run_operation(ListDisposals(), AUDITOR).items
    assert (logged.number, logged.basis, logged.documents) == (NUMBER, "Plan 4.2", 1)
    assert logged.archive_number
    neighbour = AUDITOR.model_copy(update={"utility": "utility-2"})
    for query in (ListDisposals(), ListRetentionRules()):
        assert run_operation(query, neighbour).items == []


def test_nothing_is_deleted_before_the_archive_has_confirmed(driver: Driver) -> None:
    driver.send_new()
    close()
    approved()
    driver.wait(days=800)
    assert (run_task(), reach()) == (0, (0, 1))


def test_an_open_access_request_holds_the_case_back(driver: Driver) -> None:
    steps.register(driver.file_new())
    close()
    approved()
    driver.wait(days=800)
    assert (run_task(), reach()) == (0, (0, 1))


@pytest.mark.parametrize(
    "state", [{"status": "approved"}, {"duties_open": True}, {"type": "VMAL"}], ids=str
)
def test_a_rule_reaches_only_ended_cases_of_its_type(driver: Driver, state: dict[str, Any]) -> None:
    driver.file_new()
    close(**state)
    approved()
    driver.wait(days=800)
    assert (run_task(), reach()) == (0, (0, 0))


def test_a_rule_needs_a_second_person_and_then_waits_a_week(driver: Driver) -> None:
    driver.file_new()
    close()
    driver.wait(days=800)
    approve = ApproveRetentionRule(rule_id=proposed().rule_id)
    assert (run_task(), reach()) == (0, (1, 0))
    with pytest.raises(OwnRetentionRule):
        run_operation(approve, ARCHIVIST)
    with pytest.raises(RoleMissing):
        run_operation(approve, AUDITOR)
    with pytest.raises(RetentionRuleNotFound):
        run_operation(approve, ADMINISTRATOR.model_copy(update={"utility": "utility-2"}))
    run_operation(approve, ADMINISTRATOR)
    driver.wait(days=6)
    assert run_task() == 0
    driver.wait(days=2)
    assert run_task() == 1
    logged = audit_log("retention_rule_proposed") + audit_log("retention_rule_approved")
    assert [each.actor["user_id"] for each in logged] == [ARCHIVIST.user_id, ADMINISTRATOR.user_id]


def test_a_proposal_leaves_the_rule_in_force_until_it_is_approved(driver: Driver) -> None:
    approved(years=10)
    replaced = proposed(years=5)
    newest = proposed(years=1)
    rules = run_operation(ListRetentionRules(), ARCHIVIST).items
    assert [(each.years, bool(each.approved_at)) for each in rules] == [(10, True), (1, False)]
    with pytest.raises(RetentionRuleNotFound):
        run_operation(ApproveRetentionRule(rule_id=replaced.rule_id), ADMINISTRATOR)
    [rule] = run_operation(ApproveRetentionRule(rule_id=newest.rule_id), ADMINISTRATOR).items
    assert rule.years == 1
    assert run_operation(EndRetentionRule(rule_id=rule.rule_id), ARCHIVIST).items == []


def test_a_disposal_that_was_not_ordered_deletes_nothing(driver: Driver) -> None:
    document_id = driver.file_new()
    consume(DISPOSED)
    assert run_operation(OpenContent(document_id=document_id), SIRI).size > 0


def test_a_case_in_use_is_ordered_again_every_30_days_until_the_rule_ends(driver):
    driver.file_new()
    close()
    rule = approved()
    for days, ordered in ((800, 1), (29.9, 0), (0.2, 1)):
        driver.wait(days=days)
        assert run_task() == ordered
    run_operation(EndRetentionRule(rule_id=rule.rule_id), ARCHIVIST)
    driver.wait(days=31)
    assert run_task() == 0


def test_an_order_for_one_case_does_not_delay_another(driver):
    driver.file_new()
    entered_in_other_case(driver.store)
    driver.reply(driver.take_one()[0], xml=receipt())
    close()
    approved()
    driver.wait(days=800)
    assert run_task() == 1
    close(case_id="utility-1-other", number="VA-2023-000999")
    assert run_task() == 1


def test_an_answered_access_request_does_not_restart_the_period(driver):
    document_id = driver.file_new()
    close()
    approved()
    driver.wait(days=800)
    request_id = steps.register(document_id)
    steps.decide(request_id, {document_id: steps.RELEASED})
    steps.answer(request_id)
    assert reach() == (0, 1), "only the answer is not yet in the archive"
