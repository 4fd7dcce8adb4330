"""Validation rules for decisions and their corrections."""

from __future__ import annotations

from services.cases.contract.errors import ConditionsMissing
from services.cases.contract.types.decisions import DecisionView, ProposalView, Reversal
from services.cases.domain.deadlines import local_day
from services.cases.domain.transitions.base import APPROVED
from services.chassis.messages import FieldError, InvalidRequest


def ensure_conditions_fit(outcome: str, conditions: list[str]) -> None:
    """Require conditions for an approval with conditions, and forbid them for other outcomes.

    Raises ConditionsMissing, also for an empty condition.
    """
    expected = outcome == "approved_with_conditions"
    if bool(conditions) != expected or not all(conditions):
        code = "required" if expected else "none_required"
        raise ConditionsMissing(outcome=outcome, errors=[FieldError(field="conditions", code=code)])


def ensure_legal_basis(outcome: str, legal_basis: str) -> None:
    """Raise InvalidRequest for a refusal that names no rule (forvaltningsloven section 25)."""
    if outcome == "refused" and not legal_basis:
        raise InvalidRequest(errors=[FieldError(field="legal_basis", code="legal_basis_required")])


def ensure_reasons_fit(proposal: ProposalView, decision: DecisionView) -> None:
    """Raise InvalidRequest if a decision reverses the proposal but retains its reasons."""
    is_reversed = (proposal.outcome in APPROVED) != (decision.outcome in APPROVED)
    if is_reversed and proposal.text.split() == decision.text.split():
        raise InvalidRequest(errors=[FieldError(field="text", code="reasons_unchanged")])


def ensure_as_proposed(proposal: ProposalView, decision: DecisionView) -> None:
    """Raise InvalidRequest if a decision differs from the proposal by more than white space."""
    pairs = (
        (proposal.outcome, decision.outcome),
        (proposal.text, decision.text),
        (proposal.legal_basis, decision.legal_basis),
        (" ".join(proposal.conditions), " ".join(decision.conditions)),
        (" ".join(proposal.undocumented), " ".join(decision.undocumented)),
    )
    if any(proposed.split() != decided.split() for proposed, decided in pairs):
        raise InvalidRequest(errors=[FieldError(field="outcome", code="differs_from_proposal")])


def ensure_is_correction(
    before: DecisionView, after: DecisionView, *, is_renamed: bool = False
) -> None:
    """Require a correction to change the wording but not the number of conditions.

    The firm's documentation refers to conditions by position. Raises ConditionsMissing, and
    InvalidRequest if the number of conditions differs, nothing changed or a refusal's legal basis
    is removed.
    """
    ensure_conditions_fit(after.outcome, after.all_conditions)
    for name in ("conditions", "undocumented"):
        if len(getattr(before, name)) != len(getattr(after, name)):
            raise InvalidRequest(errors=[FieldError(field=name, code="same_number")])
    if before.legal_basis:
        ensure_legal_basis(after.outcome, after.legal_basis)
    wording = {"text", "conditions", "undocumented", "legal_basis"}
    if before.model_dump(include=wording) == after.model_dump(include=wording) and not is_renamed:
        raise InvalidRequest(errors=[FieldError(field="text", code="unchanged")])


def ensure_may_reverse(reversal: Reversal, *, is_unposted: bool) -> None:
    """Raise InvalidRequest unless the ground holds and the applicant has been able to comment.

    A decision in the portal has reached the firm as soon as it is made.
    """
    if reversal.ground == "not_notified" and not is_unposted:
        raise InvalidRequest(errors=[FieldError(field="ground", code="already_notified")])
    if reversal.ground in ("no_detriment", "not_notified") or reversal.notice_omitted:
        return
    if reversal.respond_by is None or local_day(reversal.at) <= reversal.respond_by:
        code = "notice_running" if reversal.respond_by else "notice_missing"
        raise InvalidRequest(errors=[FieldError(field="notice_omitted", code=code)])
