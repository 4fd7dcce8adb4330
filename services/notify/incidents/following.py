"""What a change of an outage does to its incidents, and what cases learns of it."""

from __future__ import annotations

from datetime import datetime

from services.chassis.db.work import Work
from services.notify.contract.events.incidents import IncidentWaterChanged
from services.notify.contract.events.outages import OutageFactRecorded
from services.notify.contract.types.incidents import IncidentState
from services.notify.delivery.messages.catalogue import word
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incident_log, incidents
from services.notify.outages import store
from services.notify.outages.model import Outage
from services.notify.outages.recording import Change


def follow_outage(change: Change) -> None:
    work, outage = change.work, change.outage
    phases = {change.was, outage.phase}
    if outage.kind != "closure" or len(phases) == 1 or phases.isdisjoint({"off", "restored"}):
        return
    rows = incidents.with_outage(work.session, outage.id)
    references = sorted({each.part_of or each.reference for each in rows})
    for reference in references:
        if (change.source, change.source_id) != ("incident", reference):
            number = change.source_id if change.source == "order" else ""
            log_water(LockedIncident.load(work, reference), outage, number)
    publish_fact(work, outage)
    if change.source != "order":
        since = change.state.since
        notify_order(work, outage, next(iter(references), ""), since.at if since else None)


def log_water(incident: LockedIncident, outage: Outage, order_number: str) -> None:
    """Log that the water is off or on, unless the incident's log already says so."""
    session, row = incident.work.session, incident.row
    about = [each.reference for each in water.with_parts(session, row)]
    entry, is_off = incident_log.latest_water_entry(session, about), water.is_off(session, row)
    if is_off == bool(entry and entry.kind != "turn_on"):
        return
    text = order_number
    state: IncidentState = "water_off" if is_off else "water_on"
    if not is_off and outage.phase != "restored":
        text, state = word("shut_off_undone", "nb", order=order_number), "crew_sent"
    if row.state == "resolved":
        row.state_before = state
    elif row.state != incidents.OPEN:  # paging goes on until a person acknowledges it
        row.state = state
    incident.note("shut_off" if is_off else "turn_on", text, by="" if order_number else None)


def notify_order(work: Work, outage: Outage, reference: str, at: datetime | None = None) -> None:
    """Publish that the water of the outage's order is off or on, if it is."""
    if outage.order_id and outage.phase in ("off", "restored"):
        is_on, by = outage.phase == "restored", work.actor.name
        about = {"reference": reference or outage.order_id, "order_id": outage.order_id}
        work.emit(IncidentWaterChanged(**about, is_on=is_on, by=by, at=at))


def publish_fact(work: Work, outage: Outage) -> None:
    """Publish the outage's latest fact, for the repair orders that are made from its incidents."""
    rows = incidents.with_outage(work.session, outage.id)
    about = sorted({x.reference for each in rows for x in water.with_parts(work.session, each)})
    if about:
        kind = {"off": "off", "restored": "on"}.get(outage.phase, "undone")
        fact = {"outage_id": outage.id, "kind": kind, "at": work.now, "incidents": about}
        work.emit(OutageFactRecorded.model_validate(fact), utility=outage.utility)


def publish_open_outages(work: Work) -> int:
    """Publish the outages that are off, also those from before there was an event."""
    found = store.tracked_off(work.session)
    for each in found:
        publish_fact(work, each)
    return len(found)
