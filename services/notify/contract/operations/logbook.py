"""Requests for the duty centre's logbook and statistics."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Query, staff
from services.chassis.norway import Day
from services.notify.contract.types.logbook import IncidentCounts, Logbook
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES


class ReadLogbook(Query[Logbook]):
    """List the incidents reported in an inclusive date range, with their logs."""

    access = staff(*INCIDENT_READER_ROLES)

    since: Day
    until: Day
    cursor: str = Field(default="", max_length=200)


class CountIncidents(Query[IncidentCounts]):
    """Get incident counts and response times. Raises rejects an invalid period."""

    access = staff(*INCIDENT_READER_ROLES)

    since: Day | None = None
    """The first day of the period; None for one year back."""
    until: Day | None = None
