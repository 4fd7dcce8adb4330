"""Log on an incident that its urgent order has shut off the water, or turned it on."""

from __future__ import annotations

from services.cases.contract.events.orders import OrderFacts, Outage
from services.chassis.db.work import Work
from services.notify.delivery.messages.catalogue import word
from services.notify.incidents import water
from services.notify.incidents.locked_incident import LockedIncident
from services.notify.incidents.store import incident_log, incidents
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
                _log(incident, order.number, is_on=False)
        elif is_off and not any(each and each.phase == "off" for each in others):
            latest = incident_log.latest_water_entry(session, [incident.row.reference, reference])
            if outage.phase == "restored":
                _log(incident, order.number, is_on=True)
            elif latest and not latest.by_name:  # an officer's own entry is not undone
                _log(incident, word("shut_off_undone", "nb", order=order.number), is_on=True)


def _log(incident: LockedIncident, text: str, *, is_on: bool) -> None:
    row = incident.row
    if row.state == "resolved":
        row.state_before = "water_on" if is_on else "water_off"
    elif row.state != incidents.OPEN:  # paging goes on until a person acknowledges it
        row.state = "water_on" if is_on else "water_off"
    incident.note("turn_on" if is_on else "shut_off", text, by="")
