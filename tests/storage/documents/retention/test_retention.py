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
from tests.storage.documents.archive.conftest import desk
from tests.storage.documents.archive.desk import Desk
from tests.storage.documents.entries import ARCHIVIST, AUDITOR, shield
from tests.storage.documents.stories import (
    ADMINISTRATOR,
    CASE,
    NUMBER,
    SIRI,
    SYSTEM,
    about,
    ask,
    hear,
    trail,
)

__all__ = ["desk"]
DISPOSED = CaseDisposed(case_id=CASE, number=NUMBER, rule_id="any")


def proposed(years: int = 2, type: str = "RORM") -> RetentionRuleView:
    return ask(ProposeRetentionRule(type=type, years=years, basis="Plan 4.2"), ARCHIVIST).items[-1]


def approved(**rule: Any) -> RetentionRuleView:
    return ask(ApproveRetentionRule(rule_id=proposed(**rule).rule_id), ADMINISTRATOR).items[-1]


def close(status: str = "closed", **more: Any) -> None:
    hear(CaseClosed(**about(9, status, "nobody", **more), reason=""))


def swept(task: Any = order_disposals) -> int:
    with begin(SYSTEM) as work:
        return task(work)


def reach() -> tuple[int, int]:
    [rule] = ask(ListRetentionRules(), AUDITOR).items
    return rule.due, rule.held


def test_a_case_is_deleted_and_logged_when_its_time_has_passed(desk: Desk) -> None:
    document_id = desk.file_new()
    key = ask(OpenContent(document_id=document_id), SIRI).key
    close()
    approved()
    desk.wait(days=725)
    assert swept() == 0
    desk.wait(days=10)
    assert [swept(), swept()] == [1, 0]

    shield(document_id)
    hear(DISPOSED, DISPOSED)
    assert swept(erase_removed) == 1
    with pytest.raises(NoSuchObject):
        list(desk.store.get(key))
    with begin(SYSTEM) as work:
        naming = "SELECT true FROM {} AS row WHERE row::text ~ :ids"
        ids = {"ids": f"{CASE}|{document_id}"}
        left = [t for t in Base.metadata.tables if work.session.scalar(text(naming.format(t)), ids)]
    assert left == ["disposal"]
    [logged] = ask(ListDisposals(), AUDITOR).items
    assert (logged.number, logged.basis, logged.documents) == (NUMBER, "Plan 4.2", 1)
    assert logged.archive_number


def test_nothing_is_deleted_before_the_archive_has_confirmed(desk: Desk) -> None:
    desk.send_new()
    close()
    approved()
    desk.wait(days=800)
    assert (swept(), reach()) == (0, (0, 1))


def test_an_open_access_request_holds_the_case_back(desk: Desk) -> None:
    steps.register(desk.file_new())
    close()
    approved()
    desk.wait(days=800)
    assert (swept(), reach()) == (0, (0, 1))


@pytest.mark.parametrize(
    "state", [{"status": "approved"}, {"duties_open": True}, {"type": "VMAL"}], ids=str
)
def test_a_rule_reaches_only_ended_cases_of_its_type(desk: Desk, state: dict[str, Any]) -> None:
    desk.file_new()
    close(**state)
    approved()
    desk.wait(days=800)
    assert (swept(), reach()) == (0, (0, 0))


def test_a_rule_needs_a_second_person_and_then_waits_a_week(desk: Desk) -> None:
    desk.file_new()
    close()
    desk.wait(days=800)
    approve = ApproveRetentionRule(rule_id=proposed().rule_id)
    assert (swept(), reach()) == (0, (1, 0))
    with pytest.raises(OwnRetentionRule):
        ask(approve, ARCHIVIST)
    with pytest.raises(RoleMissing):
        ask(approve, AUDITOR)
    with pytest.raises(RetentionRuleNotFound):
        ask(approve, ADMINISTRATOR.model_copy(update={"utility": "utility-2"}))
    ask(approve, ADMINISTRATOR)
    desk.wait(days=6)
    assert swept() == 0
    desk.wait(days=2)
    assert swept() == 1
    logged = trail("retention_rule_proposed") + trail("retention_rule_approved")
    assert [each.actor["user_id"] for each in logged] == [ARCHIVIST.user_id, ADMINISTRATOR.user_id]


def test_a_proposal_leaves_the_rule_in_force_until_it_is_approved(desk: Desk) -> None:
    approved(years=10)
    replaced = proposed(years=5)
    newest = proposed(years=1)
    rules = ask(ListRetentionRules(), ARCHIVIST).items
    assert [(each.years, bool(each.approved_at)) for each in rules] == [(10, True), (1, False)]
    with pytest.raises(RetentionRuleNotFound):
        ask(ApproveRetentionRule(rule_id=replaced.rule_id), ADMINISTRATOR)
    [rule] = ask(ApproveRetentionRule(rule_id=newest.rule_id), ADMINISTRATOR).items
    assert rule.years == 1
    assert ask(EndRetentionRule(rule_id=rule.rule_id), ARCHIVIST).items == []


def test_a_disposal_that_was_not_ordered_deletes_nothing(desk: Desk) -> None:
    document_id = desk.file_new()
    hear(DISPOSED)
    assert ask(OpenContent(document_id=document_id), SIRI).size > 0
