"""Operations that read incidents."""

from __future__ import annotations

from services.chassis.db.work import Work, autocommit
from services.notify.contract.operations.incidents import (
    GetIncident,
    ListIncidents,
    SearchIncidents,
)
from services.notify.contract.roles import SCREEN
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.incident_search import FoundIncident, FoundIncidents
from services.notify.contract.types.incidents import Incidents, IncidentView
from services.notify.contract.types.property_incidents import INCIDENT_READER_ROLES
from services.notify.incidents.locked_incident import find_incident
from services.notify.incidents.store import incident_list, incidents, search
from services.notify.incidents.texts import describe_place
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


@autocommit
def search_incidents(request: SearchIncidents, work: Work) -> FoundIncidents:
    rows = search.search(work.session, work.actor.utility, request.q, request.limit)
    reports = ((row, EmergencyReport.model_validate(row.report)) for row in rows)
    return FoundIncidents(
        items=[
            FoundIncident(
                reference=row.reference,
                reported_at=row.reported_at,
                state=row.state,
                place=describe_place(report.place, work.actor.language),
                description=report.description,
            )
            for row, report in reports
        ]
    )


def get_incident(request: GetIncident, work: Work) -> IncidentView:
    incident = find_incident(work, request.reference)
    return whole_view(work, incident)
