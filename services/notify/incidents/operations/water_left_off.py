"""Water that stays off after its incident is closed, until someone turns it on."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.notify.contract.errors import IncidentMovedOn
from services.notify.contract.operations.water_left_off import ListWaterLeftOff, RecordWaterOn
from services.notify.contract.types.incidents import PlaceLeftOff, PlacesLeftOff
from services.notify.incidents import versions, water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incidents
from services.notify.incidents.views import view
from services.notify.outages import store as outages
from services.notify.public_notices import store as public_notices


def list_water_left_off(_request: ListWaterLeftOff, work: Work) -> PlacesLeftOff:
    session, utility = work.session, work.actor.utility
    outdated = {  # only from earlier releases, where a notice did not follow its incident
        each.outage_id or "": each.notice_id
        for each in public_notices.holding(session, utility, work.now)
        if each.kind == "acute_closure" and outages.state_of(session, each.outage_id).phase == "on"
    }
    off = dict.fromkeys(each.id for each in outages.tracked_off(session, utility))
    found = {
        water.with_parts(session, each)[0]: notice_id
        for outage_id, notice_id in (outdated | off).items()
        for each in incidents.with_outage(session, outage_id)
    }
    closed = ((row, notice_id) for row, notice_id in found.items() if row.state == "resolved")
    listed = sorted(closed, key=lambda each: each[0].resolved_at or work.now, reverse=True)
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
    incident = LockedIncident.load_with_outages(work, request.reference)
    if incident.row.state != "resolved":
        raise IncidentMovedOn(state=incident.row.state)
    if water.is_off(work.session, incident.row):
        incident.row.state_before = "water_on"  # reopening restores this state
        incident.note("turn_on")
        water.record(work, incident.row, is_on=True)
    return Nothing()
