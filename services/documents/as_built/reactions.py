"""The handler that compares a survey with its permit for the cases service."""

from __future__ import annotations

from services.cases.contract.events.surveys import SurveyComparisonRequested
from services.chassis.db.work import Work
from services.chassis.messages import Busy
from services.chassis.messages.as_built import SurveyDeviation
from services.documents.as_built.parsing import compare_files
from services.documents.contract.events import SurveyCompared
from services.documents.model import Document
from services.documents.store import letters

_MEASURED = {"service", "permitted", "surveyed", "distance_m"}


def on_survey_comparison_requested(event: SurveyComparisonRequested, work: Work) -> None:
    """Publish what differs. Shielded files count; the cases service withholds their values."""
    rows = {each: work.session.get(Document, each) for each in event.document_ids}
    system = letters.coordinate_system_of(work.session, work.actor.utility)
    try:
        comparison = compare_files(event.permit, rows, system)
    except Busy:
        return  # the request is repeated; a retry here would delay the case's later events
    differences = [each.aspect for each in comparison.aspects if each.outcome == "difference"]
    deviations = [
        SurveyDeviation(aspect=each.aspect, **finding.model_dump(include=_MEASURED))
        for each in comparison.aspects
        for finding in each.findings
        if finding.outcome == "difference"
    ]
    result = {"differences": differences, "deviations": deviations}
    work.emit(SurveyCompared(case_id=event.case_id, fingerprint=event.fingerprint, **result))
