"""The operation that returns a case's permit and its delivered surveys and photos."""

from __future__ import annotations

from datetime import datetime

from services.cases.case.guarded import GuardedCase
from services.cases.contract.operations.as_built import GetAsBuiltBasis
from services.cases.domain.transitions.base import APPEALED_OR_CLOSED
from services.cases.model import Case
from services.cases.store import cases
from services.cases.surveys import comparison
from services.cases.surveys.rules import list_files
from services.chassis.db.work import Work
from services.chassis.messages.as_built import AsBuiltBasis


def get_as_built_basis(request: GetAsBuiltBasis, work: Work) -> AsBuiltBasis:
    """Return what a survey is compared with, and what a package holds. Raises CaseNotFound."""
    case = GuardedCase.load(work, request.case_id)
    row, approved_at = case.row, _approved_at(work, case.row)
    return AsBuiltBasis(
        case_id=row.id,
        number=row.number,
        type=row.type,
        properties=[each.line for each in case.type.properties(row.form)],
        firm_name=row.firm.name,
        permit=comparison.current_permit(case),
        files=list_files(case.after_approval.checklist(), only_approved=approved_at is not None),
        approved_at=approved_at,
    )


def _approved_at(work: Work, row: Case) -> datetime | None:
    if row.status not in APPEALED_OR_CLOSED:
        return None
    closing = cases.find_last_closing(work.session, row.id)
    if closing is None or closing.action != "approve_documentation":
        return None
    later = [s for s in cases.list_history(work.session, row.id) if s.sequence > closing.sequence]
    return closing.at if all(step.status in APPEALED_OR_CLOSED for step in later) else None
