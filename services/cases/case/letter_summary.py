"""What decisions and completion letters say about the work."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from services.cases.case import drawings, obligations
from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.receipt import stated_answers
from services.cases.contract.operations.decisions import ProposeDecision
from services.cases.contract.types.decisions import DecisionView, PermitSummary
from services.cases.contract.types.enums import Texts
from services.cases.domain.transitions.base import APPROVED


def answers(case: GuardedCase) -> list[tuple[Texts, Texts]]:
    """Return the stated answers, except shielded ones: letters go to the firm."""
    shown, withheld = case.type.visible(case.row.form), case.row.withheld
    return stated_answers(case.type, withheld.form(shown) if withheld else shown)


def of_decision(
    case: GuardedCase, decision: DecisionView | ProposeDecision, start_by: datetime | None
) -> dict[str, Any]:
    """Return the `permit` of a decision event."""
    if decision.outcome not in APPROVED:
        return {}
    return {"permit": permit(case, start_by, len(decision.conditions))}


def permit(case: GuardedCase, start_by: datetime | None, conditions: int = 0) -> PermitSummary:
    """Return what an approval or acceptance covers and requires."""
    terms, duties = case.work_terms, obligations.list_from_approval(case)
    parts = terms.documentation if terms else []
    return PermitSummary(
        approval=case.approval,
        answers=answers(case),
        drawings=drawings.for_letter(case),
        held_by=[x.case.number or "" for x in case.row.effects.holds if x.case and terms],
        documentation=[each.label for each in parts if each.required],
        optional_documentation=[each.label for each in parts if not each.required],
        conditions_to_document=conditions if terms else 0,
        start_by=start_by,
        duties=[(each.label, due_at, each.every_months) for each, due_at in duties],
    )
