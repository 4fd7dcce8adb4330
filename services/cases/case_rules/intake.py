"""Application of the utility's rules to a case that it has just received."""

from __future__ import annotations

from dataclasses import dataclass, field

from services.cases.case.acceptance import accept
from services.cases.case.locked import LockedCase
from services.cases.case.objections import (
    list_objections,
)
from services.cases.case.plugins import PLUGINS, RuleVerdict
from services.cases.case.sweeping import lock_as_system
from services.cases.case_rules import store
from services.cases.case_rules.rules import find_faults, matches
from services.cases.contract.types.case_rules import (
    CaseRuleKind,
    IntakeRules,
    RuleRef,
)
from services.cases.model import Case, CaseRule
from services.cases.orders.locked_order import LockedOrder
from services.cases.store import identity, objections
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Refusal
from services.chassis.messages.checks import Checks


@dataclass
class _Matches:
    """The first applicable rule of each kind, and the faulty rules that matched before it."""

    first: dict[CaseRuleKind, CaseRule] = field(default_factory=dict)
    skipped: list[RuleRef] = field(default_factory=list)


def route(case: LockedCase, property_zone: str) -> None:
    """Set a new case's zone and caseworker: by the first matching rule, or else by its property.

    Also records the matching acceptance rule, for `accept_if_ready`.
    """
    row, work = case.row, case.work
    found = _find_matches(case, property_zone)
    rule, acceptance = found.first.get("routing"), found.first.get("acceptance")
    case.move_to_zone((rule and rule.terms.to_zone) or property_zone)
    case.related = case.related._replace(zone=case.zone_contact)
    if rule and rule.terms.to_caseworker:
        person_id = rule.terms.to_caseworker
        row.caseworker = identity.find_caseworker(work.session, row.utility, person_id)
    if found.first or found.skipped:
        row.intake_rules = IntakeRules(
            routed_by=rule.ref if rule else None,
            zone_set=bool(rule and rule.terms.to_zone),
            skipped=found.skipped,
            pending_acceptance=acceptance.ref if acceptance else None,
        )
    if rule:
        work.record(
            "case_routed_by_rule",
            chain=f"case:{row.id}",
            facts={**rule.ref.model_dump(), "zone": row.zone, "caseworker": row.caseworker_name},
            by=Actor.system("cases", row.utility),
        )


def _find_matches(case: LockedCase, property_zone: str) -> _Matches:
    row, work, found = case.row, case.work, _Matches()
    if not case.related.rules:
        return found
    matching = [
        rule
        for rule in store.list_stored(work.session, row.utility)
        if rule.terms.enabled and matches(rule.kind, rule.terms, row.type, property_zone, row.form)
    ]
    if not matching:
        return found
    setup = store.load_setup(work.session, row.utility, work.now)
    for rule in matching:
        if rule.kind in found.first:
            continue
        if any(find_faults(rule.kind, rule.terms, setup)):
            found.skipped.append(rule.ref)
        else:
            found.first[rule.kind] = rule
    return found


def accept_if_ready(work: Work, row: Case) -> None:
    """Accept a locked notice that matched an acceptance rule, once all its files are scanned.

    It also waits while a plugin asks it to.
    There is one attempt. If anything prevents it, the notice is left to a caseworker.
    """
    intake = row.intake_rules
    if intake is None or intake.pending_acceptance is None:
        return
    rule, files = intake.pending_acceptance, store.list_file_states(work.session, row.id)
    if "quarantined" in files and "rejected" not in files:
        return
    case = lock_as_system(work, row)
    verdicts = {plugin.rule_verdict(case) for plugin in PLUGINS}
    if "wait" in verdicts:
        return
    accepted = "rejected" not in files and _try_to_accept(case, rule, verdicts)
    outcome = {"pending_acceptance": None, "blocked_acceptance": None if accepted else rule}
    row.intake_rules = intake.model_copy(update=outcome)


def _try_to_accept(case: LockedCase, rule: RuleRef, verdicts: set[RuleVerdict]) -> bool:
    """Accept the notice unless it has an objection or has changed, or a plugin refuses."""
    row, session = case.row, case.work.session
    row.acceptance_blocked_by = objections.kinds_of(list_objections(case)) or None
    news_at, submitted_at = row.utility_news_at, row.submitted_at
    if "refuse" in verdicts or (news_at and submitted_at and news_at > submitted_at):
        return False
    if rule not in [
        each.ref for each in store.list_stored(session, row.utility)
    ] or identity.is_firm_stopped(session, row.firm_id, row.utility):
        return False
    try:
        with case.work.savepoint(), case.work.checking(Checks()):
            accept(case, rule=rule)
            if row.status == "closed":
                LockedOrder.end_all(case, "")
    except Refusal:
        return False
    return True
