"""The handler that stores the result of a survey comparison."""

from __future__ import annotations

from services.cases.store import cases
from services.cases.surveys import store
from services.chassis.db.work import Work
from services.documents.contract.events import SurveyCompared


def on_survey_compared(event: SurveyCompared, work: Work) -> None:
    """Store a survey's differences, unless its files or the permit have changed since."""
    cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    stored = store.lock(work.session, event.case_id)
    if stored and stored.fingerprint == event.fingerprint:
        stored.differences, stored.deviations = event.differences, event.deviations
