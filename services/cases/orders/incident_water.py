"""End an urgent shut-off when its incident records that the water is on."""

from __future__ import annotations

from dataclasses import replace

from services.cases.case.locked import LockedCase
from services.cases.contract.events.orders import OrderProgressed
from services.cases.model import WorkOrder
from services.cases.orders.locked_order import LockedOrder
from services.cases.orders.outages import still_off
from services.cases.orders.pairs import open_turn_ons
from services.cases.orders.turn_ons import place_urgent_turn_on
from services.cases.store import cases, orders
from services.chassis.db.work import Work
from services.notify.contract.events.incidents import IncidentWaterRestored


def on_incident_water_restored(event: IncidentWaterRestored, work: Work) -> None:
    """Complete the turn-on, adding one if needed, unless the water was shut off after the event."""
    work = replace(work, actor=work.actor.model_copy(update={"name": event.by}))
    linked = work.session.get(WorkOrder, event.order_id)
    if linked is None:
        return
    row = cases.lock_for_event(work.session, linked.case_id, work.actor.utility)
    if row is None:
        return
    work.session.refresh(linked)  # it may have changed while waiting for the case lock
    case, placed = LockedCase(work, row), orders.list_of_case(work.session, row.id)
    for off in still_off(placed):
        own = open_turn_ons(off, placed)
        if linked in (off, *own) and off.changed_at <= event.at:
            found = linked if linked in own else next(iter(own), None)
            on = LockedOrder(case, found) if found else place_urgent_turn_on(case, off)
            on.record("complete", "done")
            on.emit(OrderProgressed)
            return
