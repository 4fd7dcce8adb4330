"""Operations for a utility's rules, such as its opening date and how cases are transferred."""

from __future__ import annotations

from typing import Any

from services.cases.contract.errors import BadInterval
from services.cases.contract.events.reference_data import DecidingAloneChanged, ReferenceDataChanged
from services.cases.contract.operations.rules import GetRules, SetRules
from services.cases.contract.types.rules import RulesView
from services.cases.store import utility_rules
from services.chassis.db.work import Work

CHOICES = ("opens_at", "transfer", "duty_forms", "not_offered", "decide_alone", "owner_confirms")


def get_rules(request: GetRules, work: Work) -> RulesView:
    return utility_rules.get(work.session, request.utility)


def set_rules(request: SetRules, work: Work) -> RulesView:
    """Update a utility's rules as its administrator, or set its initial rules as the system.

    The audit log records the previous values. Raises BadInterval, Overtaken.
    """
    choices = {name: value for name in CHOICES if (value := getattr(request, name)) is not None}
    if work.actor.audience == "system":
        utility_rules.add_defaults(work.session, request.utility, choices)
        return utility_rules.get(work.session, request.utility)
    utility = work.actor.utility
    utility_rules.lock(work.session, utility)
    before = utility_rules.get(work.session, utility)
    request.ensure_newest(before.version)
    _ensure_future_opening(work, before, choices)
    if request.open_now and (before.opens_at is None or before.opens_at > work.now):
        choices["opens_at"] = work.now
    if not choices:
        return before
    utility_rules.update(work.session, utility, choices)
    work.emit(ReferenceDataChanged(kind="rules"))
    after = utility_rules.get(work.session, utility)
    if after.decide_alone != before.decide_alone:
        work.emit(DecidingAloneChanged(utility=utility, is_allowed=bool(after.decide_alone)))
    facts = {"before": before.model_dump(mode="json"), "after": after.model_dump(mode="json")}
    work.record("rules_set", chain=f"utility:{utility}", facts=facts)
    return after


def _ensure_future_opening(work: Work, before: RulesView, choices: dict[str, Any]) -> None:
    """Require a future opening date. An open portal can only be closed by an announced freeze."""
    if "opens_at" not in choices:
        return
    if choices["opens_at"] <= work.now:
        raise BadInterval(reason="past")
    if before.opens_at is not None and before.opens_at <= work.now:
        raise BadInterval(reason="begun")
