"""How a survey differs from its permit, and the reasons given for it."""

from __future__ import annotations

from services.cases.case import work_reports
from services.cases.case.guarded import GuardedCase
from services.cases.case.objections import list_objections
from services.cases.contract.completion_errors import ReasonMissing
from services.cases.contract.types.as_built import SURVEY_KIND
from services.cases.store import documents
from services.cases.surveys.model import SurveyComparison
from services.cases.surveys.rules import list_files
from services.chassis.messages import FieldError
from services.chassis.messages.as_built import SurveyDeviation


def ensure_survey_explained(case: GuardedCase, reason: str) -> None:
    """Raise ReasonMissing if the survey differs, with neither this `reason` nor an earlier one."""
    if not reason and any(each.aspects and not each.text for each in list_objections(case)):
        raise ReasonMissing(errors=[FieldError(field="reason", code="difference_unexplained")])


def survey_reasons(case: GuardedCase) -> str:
    """Join the firm's note on the survey, its completion report, and a reviewer's reason."""
    items = [each for each in case.after_approval.checklist().items if each.kind == SURVEY_KIND]
    approvals = [each.reason for each in items if each.status == "approved"]
    return "\n".join(
        filter(None, [*(each.text for each in items), work_reports.remark(case), *approvals])
    )


def list_deviations(case: GuardedCase) -> list[SurveyDeviation]:
    """Return the survey's deviations for a letter. Shielding leaves only their aspects."""
    session, row = case.work.session, case.row
    stored = session.get(SurveyComparison, row.id)
    if stored is None or not stored.differences:
        return []
    surveys = list_files(case.after_approval.checklist(), only_approved=False)
    files = documents.find(session, row.id, [x.document_id for x in surveys if x.role == "survey"])
    is_shielded = (row.withheld and row.withheld.answers) or any(x.shielded for x in files.values())
    if is_shielded or not stored.deviations:
        return [SurveyDeviation(aspect=each) for each in stored.differences]
    return stored.deviations
