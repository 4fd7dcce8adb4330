"""Water that stays off after its incident is closed, until someone turns it on."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.notify.contract.errors import IncidentMovedOn
from services.notify.contract.operations.water_left_off import ListWaterLeftOff, RecordWaterOn
from services.notify.contract.types.incidents import PlaceLeftOff, PlacesLeftOff
from services.notify.incidents import versions, water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store import incident_list
from services.notify.incidents.views import view
from services.notify.public_notices import store as public_notices


def list_water_left_off(_request: ListWaterLeftOff, work: Work) -> PlacesLeftOff:
    session, utility = work.session, work.actor.utility
    left_off = incident_list.with_water_left_off(session, utility)
    listed: list[tuple[Incident, str | None]] = [(row, None) for row in left_off]
    for notice in public_notices.closures_of_incidents(session, utility, work.now):
        row = session.get(Incident, notice.incident)
        whole = session.get(Incident, row.part_of) if row and row.part_of else row
        if whole and whole.state == "resolved" and whole not in left_off:
            listed.append((whole, notice.notice_id))
    return PlacesLeftOff(
        items=[
            PlaceLeftOff(
                reference=row.reference,
                place=view(row).place,
                closed_at=row.resolved_at,
                version_token=versions.token_of(session, row.reference),
                outdated_notice=notice_id,
            )
            for row, notice_id in listed
        ]
    )


def record_water_on(request: RecordWaterOn, work: Work) -> Nothing:
    incident = LockedIncident.load(work, request.reference)
    if incident.row.state != "resolved":
        raise IncidentMovedOn(state=incident.row.state)
    if water.off_according_to(work.session, incident.row, work.now) == "log":
        incident.row.state_before = "water_on"  # reopening restores this state
        incident.note("turn_on")
    return Nothing()
