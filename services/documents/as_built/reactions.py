"""The handler that compares a survey with its permit for the cases service."""

from __future__ import annotations

from services.cases.contract.events.surveys import SurveyComparisonRequested
from services.chassis.db.work import Work
from services.chassis.messages import Busy
from services.documents.as_built.parsing import compare_files
from services.documents.contract.events import SurveyCompared
from services.documents.model import Document
from services.documents.store import letters


def on_survey_comparison_requested(event: SurveyComparisonRequested, work: Work) -> None:
    """Publish the aspects that differ. Shielded files count, because only staff see the result."""
    rows = {each: work.session.get(Document, each) for each in event.document_ids}
    system = letters.coordinate_system_of(work.session, work.actor.utility)
    try:
        comparison = compare_files(event.permit, rows, system)
    except Busy:
        return  # the request is repeated; a retry here would delay the case's later events
    differences = [each.aspect for each in comparison.aspects if each.outcome == "difference"]
    work.emit(
        SurveyCompared(
            case_id=event.case_id, fingerprint=event.fingerprint, differences=differences
        )
    )
