"""Operations that propose, approve and end retention rules, and read the disposal log."""

from __future__ import annotations

from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.documents.contract.operations.retention import (
    ApproveRetentionRule,
    EndRetentionRule,
    ListDisposals,
    ListRetentionRules,
    ProposeRetentionRule,
)
from services.documents.contract.retention import (
    Disposals,
    DisposalView,
    OwnRetentionRule,
    RetentionRules,
    RetentionRuleView,
)
from services.documents.model import RetentionRule
from services.documents.retention import store


def list_retention_rules(_request: ListRetentionRules, work: Work) -> RetentionRules:
    return _rules(work)


def propose_retention_rule(request: ProposeRetentionRule, work: Work) -> RetentionRules:
    _lock_rules(work)
    _end_current(work, request.type, approved=False)
    rule = RetentionRule(
        id=new_id(),
        utility=work.actor.utility,
        proposed_at=work.now,
        proposed_by_id=work.actor.user_id,
        proposed_by_name=work.actor.name,
        **request.model_dump(include={"type", "years", "basis"}),
    )
    work.session.add(rule)
    work.record("retention_rule_proposed", chain=_chain(rule), facts=_facts(rule))
    return _rules(work)


def approve_retention_rule(request: ApproveRetentionRule, work: Work) -> RetentionRules:
    """Put a proposal in force. Raises RetentionRuleNotFound, OwnRetentionRule."""
    _lock_rules(work)
    rule = store.find_rule(work.session, work.actor.utility, request.rule_id)
    if rule.proposed_by_id == work.actor.user_id:
        raise OwnRetentionRule
    if rule.approved_at is None:
        _end_current(work, rule.type, approved=True)
        rule.approved_at, rule.approved_by_name = work.now, work.actor.name
        work.record("retention_rule_approved", chain=_chain(rule), facts=_facts(rule))
    return _rules(work)


def end_retention_rule(request: EndRetentionRule, work: Work) -> RetentionRules:
    """Withdraw a proposal or end a rule. Raises RetentionRuleNotFound."""
    _lock_rules(work)
    _end(work, store.find_rule(work.session, work.actor.utility, request.rule_id))
    return _rules(work)


def list_disposals(request: ListDisposals, work: Work) -> Disposals:
    """List the cases that were disposed of. Raises InvalidRequest."""
    before = cursors.read_time(request.cursor)
    rows = store.page_disposals(work.session, work.actor.utility, before, request.limit + 1)
    shown, cursor = paginate(
        rows,
        request.limit,
        lambda last: cursors.write(last[0].disposed_at or work.now, last[0].case_id),
    )
    items = [
        DisposalView(
            number=disposal.number,
            type=rule.type,
            years=rule.years,
            basis=rule.basis,
            archive_number=disposal.archive_number,
            documents=disposal.documents,
            disposed_at=disposal.disposed_at,
        )
        for disposal, rule in shown
    ]
    return Disposals(items=items, next=cursor)


def _lock_rules(work: Work) -> None:
    """Serialise changes to the utility's rules."""
    store.lock_rules(work.session, work.actor.utility)


def _end_current(work: Work, case_type: str, *, approved: bool) -> None:
    for rule in store.list_rules(work.session, work.actor.utility):
        if rule.type == case_type and (rule.approved_at is not None) == approved:
            _end(work, rule)


def _end(work: Work, rule: RetentionRule) -> None:
    rule.ended_at = work.now
    work.session.flush()  # a type has one proposal and one rule, so flush before adding
    work.record("retention_rule_ended", chain=_chain(rule), facts=_facts(rule))


def _chain(rule: RetentionRule) -> str:
    return f"utility:{rule.utility}"


def _facts(rule: RetentionRule) -> dict[str, str | int]:
    return {"rule_id": rule.id, "type": rule.type, "years": rule.years, "basis": rule.basis}


def _rules(work: Work) -> RetentionRules:
    work.session.flush()
    rules = store.list_rules(work.session, work.actor.utility)
    return RetentionRules(items=[_view(work, rule) for rule in rules])


def _view(work: Work, rule: RetentionRule) -> RetentionRuleView:
    due, held = store.count_reached(work.session, rule, work.now)
    return RetentionRuleView(
        rule_id=rule.id,
        type=rule.type,
        years=rule.years,
        basis=rule.basis,
        proposed_at=rule.proposed_at,
        proposed_by=rule.proposed_by_name,
        is_own=rule.proposed_by_id == work.actor.user_id,
        approved_at=rule.approved_at,
        approved_by=rule.approved_by_name,
        due=due,
        held=held,
    )
