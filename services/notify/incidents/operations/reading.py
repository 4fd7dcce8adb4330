"""Operations that read incidents."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.contract.operations.incidents import GetIncident, ListIncidents
from services.notify.contract.roles import SCREEN
from services.notify.contract.types.incidents import Incidents, IncidentView
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES
from services.notify.incidents.locked_incident import find_incident
from services.notify.incidents.store import incident_list, incidents
from services.notify.incidents.views import view, whole_view


def list_incidents(request: ListIncidents, work: Work) -> Incidents:
    """List up to 200 of the utility's incidents, most severe first. A wall display may list open
    ones.

    Raises RoleMissing.
    """
    work.actor.ensure_role(*INCIDENT_READER_ROLES, *([SCREEN] if request.open_only else []))
    rows = incident_list.for_utility(work.session, work.actor.utility, open_only=request.open_only)
    counts = incident_list.count_unresolved(work.session, work.actor.utility)
    parts = incidents.parts_of(work.session, [row.reference for row in rows])
    return Incidents(
        items=[view(row, parts.get(row.reference, ()), counts.get(row.source, 0)) for row in rows]
    )


def get_incident(request: GetIncident, work: Work) -> IncidentView:
    incident = find_incident(work, request.reference)
    return whole_view(work, incident)
