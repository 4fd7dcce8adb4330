"""The report, combined from the cases and notify services."""

from __future__ import annotations

from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from services.cases.contract.types.reports import CaseReport
from services.notify.contract.operations.incident_summary import SummariseIncidents
from services.notify.contract.types.incident_summary import IncidentSummary

INCIDENTS_TIMEOUT_SECONDS = 3


class HandlingTimesReport(CaseReport):
    """Volumes, handling times, backlog, orders and incidents. Durations are in calendar days."""

    incidents: IncidentSummary | None
    """None if the notify service is unavailable, and for a training utility."""


async def with_incidents(caller: Caller, cases: CaseReport) -> HandlingTimesReport:
    """Add the incidents of the same period, if the notify service answers in time."""
    incidents = None
    if not cases.training:
        requested = SummariseIncidents(since=cases.since, until=cases.until)
        incidents = await or_none(caller.call(requested), within=INCIDENTS_TIMEOUT_SECONDS)
    return HandlingTimesReport(**dict(cases), incidents=incidents)
