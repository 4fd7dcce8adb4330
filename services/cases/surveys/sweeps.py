"""The periodic task that requests survey comparisons."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.surveys import comparison, store
from services.chassis.db.work import Work


def request_survey_comparisons(work: Work) -> int:
    """Repeat unanswered requests for a comparison, and request those whose permit was revised."""
    rows = store.lock_due(work)
    for row in rows:
        comparison.refresh_comparison(lock_as_system(work, row))
    return len(rows)
