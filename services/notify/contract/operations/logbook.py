"""Requests for the duty centre's logbook and statistics."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Query
from services.chassis.norway import Day
from services.notify.contract.types.logbook import IncidentCounts, Logbook


class ReadLogbook(Query[Logbook]):
    """List the incidents reported in an inclusive date range, with their logs.

    Raises RoleMissing.
    """

    since: Day
    until: Day
    cursor: str = Field(default="", max_length=200)


class CountIncidents(Query[IncidentCounts]):
    """Get incident counts and response times. Raises RoleMissing, and rejects an invalid period."""

    since: Day | None = None
    """The first day of the period; None for one year back."""
    until: Day | None = None
