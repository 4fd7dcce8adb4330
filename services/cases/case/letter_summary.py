"""What decisions and completion letters say about the work."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from services.cases.case import obligations
from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.form_check import condition_holds
from services.cases.catalogue.receipt import technical_answers
from services.cases.contract.operations.decisions import ProposeDecision
from services.cases.contract.types.decisions import DecisionView, PermitSummary
from services.cases.contract.types.enums import Texts
from services.cases.domain.transitions.base import APPROVED


def answers(case: GuardedCase) -> list[tuple[Texts, Texts]]:
    """Return the technical answers, except shielded ones: letters go to the firm."""
    shown, withheld = case.type.visible(case.row.form), case.row.withheld
    return technical_answers(case.type, withheld.form(shown) if withheld else shown)


def of_decision(
    case: GuardedCase, decision: DecisionView | ProposeDecision, start_by: datetime | None
) -> dict[str, Any]:
    """Return the `permit` of a decision event."""
    if decision.outcome not in APPROVED:
        return {}
    shown = case.type.visible(case.row.form)
    parts = case.work_terms.documentation if case.work_terms else []
    parts = [each for each in parts if condition_holds(each.shown_when, shown)]
    duties = obligations.list_from_approval(case)
    ends = [due_at for terms, due_at in duties if terms.code == "connection_ended"]
    if start_by and any(end < start_by for end in ends):
        start_by = None  # a temporary permit ends before it can lapse
    permit = PermitSummary(
        answers=answers(case),
        documentation=[each.label for each in parts if each.required],
        optional_documentation=[each.label for each in parts if not each.required],
        conditions_to_document=len(decision.conditions) if case.work_terms else 0,
        start_by=start_by,
        duties=[(terms.label, due_at, terms.every_months) for terms, due_at in duties],
    )
    return {"permit": permit}
