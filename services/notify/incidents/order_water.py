"""Log on an incident that its urgent order has shut off the water, or turned it on."""

from __future__ import annotations

from services.cases.contract.events.orders import OrderFacts, Outage
from services.chassis.db.work import Work
from services.notify.contract.types.incidents import IncidentState
from services.notify.delivery.messages.catalogue import word
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incidents
from services.notify.public_notices import store as public_notices


def follow_outage(work: Work, outage: Outage, order: OrderFacts) -> None:
    """Apply an outage that has entered or left the phase `off` through a change of `order`."""
    session, utility = work.session, work.actor.utility
    for reference in incidents.with_order(session, utility, outage.order_id, order.order_id):
        incident = LockedIncident.load(work, reference)
        is_off = water.off_according_to(session, incident.row, work.now)
        others = (public_notices.shut_off(session, utility, x) for x in incident.order_ids)
        if outage.phase == "off":
            if is_off != "log":
                _log(incident, "water_off", order.number)
        elif is_off and not any(each and each.phase == "off" for each in others):
            if outage.phase == "restored":
                _log(incident, "water_on", order.number)
            elif is_off == "log" and not water.is_logged_off_by_person(session, reference):
                _log(incident, "crew_sent", word("shut_off_undone", "nb", order=order.number))


def _log(incident: LockedIncident, state: IncidentState, text: str) -> None:
    row = incident.row
    if row.state == "resolved":
        row.state_before = state
    elif row.state != incidents.OPEN:  # paging goes on until a person acknowledges it
        row.state = state
    incident.note("shut_off" if state == "water_off" else "turn_on", text, by="")
