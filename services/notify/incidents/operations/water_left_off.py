"""Water that stays off after its incident is closed, until someone turns it on."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.notify.contract.errors import IncidentMovedOn
from services.notify.contract.operations.water_left_off import ListWaterLeftOff, RecordWaterOn
from services.notify.contract.types.incidents import PlaceLeftOff, PlacesLeftOff
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incident_list
from services.notify.incidents.views import view


def list_water_left_off(_request: ListWaterLeftOff, work: Work) -> PlacesLeftOff:
    return PlacesLeftOff(
        items=[
            PlaceLeftOff(reference=row.reference, place=view(row).place, closed_at=row.resolved_at)
            for row in incident_list.with_water_left_off(work.session, work.actor.utility)
        ]
    )


def record_water_on(request: RecordWaterOn, work: Work) -> Nothing:
    incident = LockedIncident.load(work, request.reference)
    if incident.row.state != "resolved":
        raise IncidentMovedOn(state=incident.row.state)
    if incident.is_water_off():
        incident.row.state_before = "water_on"  # reopening restores this state
        incident.note("turn_on")
    return Nothing()
