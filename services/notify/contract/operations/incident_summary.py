"""The request for the incident figures of a report."""

from __future__ import annotations

from services.chassis.messages import Query, staff
from services.chassis.norway import Day
from services.notify.contract.types.incident_summary import IncidentSummary


class SummariseIncidents(Query[IncidentSummary]):
    """Count the incidents reported in an inclusive period. Any member of staff may ask."""

    access = staff()

    since: Day
    until: Day
