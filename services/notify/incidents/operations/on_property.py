"""The operation that lists a property's incidents."""

from __future__ import annotations

from services.chassis.db.work import Work, autocommit
from services.notify.contract.operations.property_incidents import ListPropertyIncidents
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.property_incidents import (
    IncidentMatch,
    PropertyIncident,
    PropertyIncidents,
)
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import on_property
from services.notify.incidents.texts import describe_place


@autocommit
def list_property_incidents(request: ListPropertyIncidents, work: Work) -> PropertyIncidents:
    found = on_property.list_matching(work.session, work.actor.utility, request)
    return PropertyIncidents(items=[_view(incident, match) for incident, match in found])


def _view(incident: Incident, match: IncidentMatch) -> PropertyIncident:
    report = EmergencyReport.model_validate(incident.report)
    return PropertyIncident(
        reference=incident.reference,
        reported_at=incident.reported_at,
        severity=incident.severity,
        state=incident.state,
        cause=incident.cause,
        place=describe_place(report.place, "nb"),
        description=report.description,
        lat=report.place.lat,
        lon=report.place.lon,
        matched_by=match,
    )
