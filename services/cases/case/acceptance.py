"""Acceptance of a notice, shared by the caseworker's action and automatic acceptance."""

from __future__ import annotations

from datetime import datetime

from services.cases.case.locked import LockedCase
from services.cases.contract.events.completion import NoticeAccepted
from services.cases.contract.events.life import CaseAssigned
from services.cases.contract.types.case_rules import RuleRef
from services.cases.contract.types.parties import PersonRef
from services.cases.domain.deadlines import lapses_at


def accept(
    case: LockedCase,
    *,
    seen: datetime | None,
    sure: bool = False,
    reason: str = "",
    rule: RuleRef | None = None,
) -> None:
    """Accept the notice as the case's actor; `rule` is set if the system does so.

    A caseworker who accepts an unassigned notice also takes it.

    Raises, before changing anything: RoleMissing, ActionNotOpen, CaseChanged if the firm has sent
    something after `seen`, and InvalidRequest if a question is unanswered, unless `sure`.
    """
    case.ensure_open("accept_notice", seen=seen)
    case.ensure_no_question(sure=sure)
    row, actor = case.row, case.actor
    person = None if rule else PersonRef(person_id=actor.user_id, name=actor.name)
    take_if_unassigned(case)
    by_rule = {"rule": rule.model_dump()} if rule else {}
    case.apply("accept_notice", facts={"reason": reason, **by_rule})
    row.proposal = row.interim_due_at = None
    row.lapses_at = lapses_at(case.work.now, case.type.definition.lapse_years)
    row.accepted_by_rule = rule
    case.emit(
        NoticeAccepted,
        reason=reason,
        rule=rule,
        accepted_by=person,
        client=case.type.client(row.form),
    )


def take_if_unassigned(case: LockedCase) -> None:
    """Assign an unassigned case to the caseworker who is about to finish it."""
    row, actor = case.row, case.actor
    if row.caseworker is None and actor.has("caseworker"):
        case.apply("assign", facts={"caseworker": actor.name})
        row.caseworker = PersonRef(person_id=actor.user_id, name=actor.name)
        case.emit(CaseAssigned, former=None, assigned_by=row.caseworker)
