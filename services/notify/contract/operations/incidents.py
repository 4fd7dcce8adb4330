"""Requests that read incidents."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import OneLine, Query, staff
from services.notify.contract.types.incident_search import FoundIncidents
from services.notify.contract.types.incidents import Incidents, IncidentView
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES


class ListIncidents(Query[Incidents]):
    """List the duty centre's incidents (staff)."""

    access = staff()

    open_only: bool = False


class SearchIncidents(Query[FoundIncidents]):
    """Search by reference, place, description, or the reporter's name or phone number (staff)."""

    access = staff(*INCIDENT_READER_ROLES)

    q: Annotated[str, Field(min_length=1, max_length=100), OneLine]
    limit: int = Field(default=10, ge=1, le=100)


class GetIncident(Query[IncidentView]):
    """Get an incident with its log (staff). Raises IncidentNotFound."""

    access = staff(*INCIDENT_READER_ROLES)

    reference: str
