"""A case's permit, and the requests to compare it with the delivered survey.

The documents service parses the files. Its result is stored here, for lists and decisions.
"""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256

from services.cases.case.guarded import GuardedCase
from services.cases.contract.events.surveys import SurveyComparisonRequested
from services.cases.domain.transitions.base import APPROVED, IN_FORCE
from services.cases.model import Case
from services.cases.store import cases, documents
from services.cases.surveys import store
from services.cases.surveys.model import SurveyComparison
from services.cases.surveys.permit import permit_of, revised_aspects
from services.cases.surveys.rules import list_files
from services.chassis.messages.as_built import Permit, PermitAspect

RETRY_AFTER = timedelta(minutes=5)


def current_permit(case: GuardedCase, *, all_revisions: bool = False) -> Permit:
    """Return the permit, with the aspects that approved later cases have changed.

    Unless `all_revisions` is set, only the cases and answers that the caller may see count.
    """
    work, row = case.work, case.row
    revised: dict[PermitAspect, str] = {}
    history = cases.list_history(work.session, row.id)
    for case_id in [step.facts["case_id"] for step in history if step.action == "refer"]:
        later = work.session.get(Case, case_id) if all_revisions else cases.find(work, case_id)
        if (
            later
            and later.status in IN_FORCE
            and later.decision
            and later.decision.outcome in APPROVED
        ):
            aspects = revised_aspects(GuardedCase(work, later).type, later.form)
            revised |= dict.fromkeys(aspects, later.number or "")
    return permit_of(case.type, row.form if all_revisions else row.form_for(work.actor), revised)


def refresh_comparison(case: GuardedCase) -> None:
    """Request a comparison for the locked case, unless the stored result is still current."""
    work, row = case.work, case.row
    files = list_files(case.after_approval.checklist(), only_approved=False)
    ids = [each.document_id for each in files if each.role == "survey"]
    stored = store.lock(work.session, row.id)
    if not ids:
        if stored:
            work.session.delete(stored)
        return
    permit = current_permit(case, all_revisions=True)
    fingerprint = sha256(" ".join([permit.model_dump_json(), *ids]).encode()).hexdigest()
    if stored and stored.fingerprint == fingerprint and stored.differences is not None:
        stored.refresh_at = None
        return
    stored = stored or SurveyComparison(case_id=row.id)
    stored.fingerprint, stored.differences = fingerprint, None
    stored.refresh_at = work.now + RETRY_AFTER
    work.session.add(stored)
    if not any(documents.is_quarantined(work.session, each) for each in ids):
        request = SurveyComparisonRequested(
            case_id=row.id, fingerprint=fingerprint, permit=permit, document_ids=ids
        )
        work.emit(request, utility=row.utility)
