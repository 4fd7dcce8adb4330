"""The reasons given for a survey that differs from its permit."""

from __future__ import annotations

from services.cases.case.guarded import GuardedCase
from services.cases.case.objections import list_objections
from services.cases.contract.completion_errors import ReasonMissing
from services.cases.contract.types.as_built import SURVEY_KIND
from services.cases.store import cases
from services.chassis.messages import FieldError


def ensure_survey_explained(case: GuardedCase, reason: str) -> None:
    """Raise ReasonMissing if the survey differs, with neither this `reason` nor an earlier one."""
    if not reason and any(each.aspects and not each.text for each in list_objections(case)):
        raise ReasonMissing(errors=[FieldError(field="reason", code="difference_unexplained")])


def survey_reasons(case: GuardedCase) -> str:
    """Join the firm's note on the survey, its completion report, and a reviewer's reason."""
    items = [each for each in case.after_approval.checklist().items if each.kind == SURVEY_KIND]
    history = cases.list_history(case.work.session, case.row.id) if case.row.completed_on else ()
    reports = [each.facts.get("reason") for each in history if each.action == "deliver_completion"]
    approvals = [each.reason for each in items if each.status == "approved"]
    return "\n".join(filter(None, [*(each.text for each in items), *reports[-1:], *approvals]))
