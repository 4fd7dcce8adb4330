"""Incident figures for reports."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.norway import end_of_day, start_of_day
from services.notify.contract.operations.incident_summary import SummariseIncidents
from services.notify.contract.types.incident_summary import IncidentSummary
from services.notify.incidents.store import summary


def summarise_incidents(request: SummariseIncidents, work: Work) -> IncidentSummary:
    """Return the utility's incident counts and response times, by month and by severity."""
    period = start_of_day(request.since), end_of_day(request.until)
    return summary.count(work.session, work.actor.utility, *period)
