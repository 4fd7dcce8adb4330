"""Requests that read incidents."""

from __future__ import annotations

from services.chassis.messages import Query
from services.notify.contract.types.incidents import Incidents, IncidentView


class ListIncidents(Query[Incidents]):
    """List the duty centre's incidents (staff)."""

    open_only: bool = False


class GetIncident(Query[IncidentView]):
    """Get an incident with its log (staff). Raises RoleMissing, IncidentNotFound."""

    reference: str
