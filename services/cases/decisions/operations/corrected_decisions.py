"""Correction of clerical errors in issued decisions."""

from __future__ import annotations

from services.cases.case import completion_letter, letter_summary
from services.cases.case.locked import LockedCase
from services.cases.contract.events.decisions import DecisionCorrected
from services.cases.contract.operations.corrected_decisions import (
    CorrectDecision,
    PreviewCorrection,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.decisions import DecisionView
from services.cases.contract.types.parties import PersonRef
from services.cases.decisions.rules import ensure_is_correction
from services.cases.domain.deadlines import appeal_until
from services.cases.store import completion, submissions
from services.chassis.db.work import Work


def correct_decision(request: CorrectDecision, work: Work) -> CaseView:
    """Correct a clerical error in a decision; a letter marked as corrected replaces the original.

    The outcome and date are unchanged, as is the appeal deadline unless `appeal_anew` is set.
    Raises CaseNotFound, RoleMissing, ActionNotOpen, ConditionsMissing, InvalidRequest.
    """
    case = LockedCase.load(work, request.case_id)
    case.ensure_open("correct_decision")
    before: DecisionView = case.row.decision  # type: ignore[assignment] # guard requires one
    terms = case.type.definition
    until = appeal_until(work.now, terms.appeal_weeks)
    after = before.model_copy(
        update={
            "text": request.text or before.text,
            "legal_basis": before.legal_basis
            if request.legal_basis is None
            else request.legal_basis,
            "conditions": before.conditions if request.conditions is None else request.conditions,
            "undocumented": before.undocumented
            if request.undocumented is None
            else request.undocumented,
            "appeal_until": until if request.appeal_anew else before.appeal_until,
            "corrected_by": PersonRef(person_id=work.actor.user_id, name=work.actor.name),
            "corrected_at": work.now,
            "corrected": request.reason,
        }
    )
    is_renamed = _rename_client(case, request.client_name)
    ensure_is_correction(before, after, is_renamed=is_renamed)
    anew = {"appeal_anew": True} if request.appeal_anew else {}
    case.apply("correct_decision", facts={"reason": request.reason, **anew})
    conditions = case.after_approval.own_conditions
    case.row.decision = after
    is_returned = _return_changed(case, conditions, request.reason)
    if request.appeal_anew and not case.row.awaits_notice:
        case.start_appeal_period()
    case.emit(
        DecisionCorrected,
        **after.model_dump(
            include={
                "outcome",
                "text",
                "legal_basis",
                "decided_by",
                "stands_in_for",
                "decided_at",
                "corrected_by",
                "corrected_at",
            }
        ),
        **letter_summary.of_decision(case, after, case.lapses_at),
        appeal_until=None if case.row.awaits_notice else after.appeal_until,
        conditions=after.all_conditions,
        reason=request.reason,
        appeal_anew=request.appeal_anew,
        appeal_weeks=terms.appeal_weeks,
        appeal_body=case.appeal_body,
        client=case.client,
    )
    if is_renamed or is_returned:
        completion_letter.replace(case)
    return case.view()


def _return_changed(case: LockedCase, before: dict[str, str], reason: str) -> bool:
    """Return the documentation of each changed condition to the firm, and say whether any was."""
    deliveries = completion.list_deliveries(case.work.session, case.row.id)
    now = case.after_approval.own_conditions
    changed = [deliveries[x] for x in now if now[x] != before[x] and x in deliveries]
    for delivery in changed:
        delivery.status, delivery.reason = "returned", reason
    case.update_turn()
    return bool(changed)


def _rename_client(case: LockedCase, name: str | None) -> bool:
    """Correct the client's name in a firm's form, and return whether it changed."""
    row, field = case.row, case.type.client_name_field
    if not name or row.applicant.is_person or row.form.get(field, name) == name:
        return False
    case.set_form({**row.form, **case.type.normalise({field: name})})
    submissions.add(case.work, row, corrects=True)
    if row.withheld and row.withheld.client:
        row.withheld = row.withheld.with_answers({field: name})
    return True


def preview_correction(request: PreviewCorrection, work: Work) -> DecisionCorrected:
    return work.rehearse(lambda: correct_decision(request.move, work), DecisionCorrected)
