"""A case's objections, and the checks that a decision has taken them into account."""

from __future__ import annotations

from collections.abc import Collection

from services.cases.case.guarded import GuardedCase
from services.cases.contract.completion_errors import ReasonMissing
from services.cases.contract.types.as_built import SURVEY_KIND
from services.cases.contract.types.objections import Objection
from services.cases.store import cases, objections
from services.chassis.messages import FieldError, InvalidRequest


def list_objections(case: GuardedCase) -> list[Objection]:
    """Return the objections that the actor may see, with any reasons for a survey's differences."""
    found = objections.list_by_case(case.work.session, case.actor, [case.row.id])[case.row.id]
    return [
        each.model_copy(update={"text": _survey_reasons(case)}) if each.aspects else each
        for each in found
    ]


def ensure_confirmed(case: GuardedCase, confirmed: Collection[str] | None) -> None:
    """Raise InvalidRequest with each kind of objection whose id is not in `confirmed`.

    None skips the check, for clients that predate it. Call this before the transition.
    """
    if confirmed is None:
        return
    left = [each for each in list_objections(case) if each.objection_id not in confirmed]
    if kinds := objections.kinds_of(left):
        raise InvalidRequest(
            errors=[FieldError(field="confirmed_objections", code=kind) for kind in kinds]
        )


def ensure_survey_explained(case: GuardedCase, reason: str) -> None:
    """Raise ReasonMissing if the survey differs, with neither this `reason` nor an earlier one."""
    if not reason and any(each.aspects and not each.text for each in list_objections(case)):
        raise ReasonMissing(errors=[FieldError(field="reason", code="difference_unexplained")])


def _survey_reasons(case: GuardedCase) -> str:
    """Join the firm's note on the survey, its completion report, and a reviewer's reason."""
    items = [each for each in case.after_approval.checklist().items if each.kind == SURVEY_KIND]
    history = cases.list_history(case.work.session, case.row.id) if case.row.completed_on else ()
    reports = [each.facts.get("reason") for each in history if each.action == "deliver_completion"]
    approvals = [each.reason for each in items if each.status == "approved"]
    return "\n".join(filter(None, [*(each.text for each in items), *reports[-1:], *approvals]))
