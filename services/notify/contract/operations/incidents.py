"""Requests that read incidents."""

from __future__ import annotations

from services.chassis.messages import Query, staff
from services.notify.contract.types.incidents import Incidents, IncidentView
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES


class ListIncidents(Query[Incidents]):
    """List the duty centre's incidents (staff)."""

    access = staff()

    open_only: bool = False


class GetIncident(Query[IncidentView]):
    """Get an incident with its log (staff). Raises IncidentNotFound."""

    access = staff(*INCIDENT_READER_ROLES)

    reference: str
