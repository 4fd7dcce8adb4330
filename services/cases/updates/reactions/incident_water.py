"""Complete an urgent shut-off, and its turn-on, when its incident records those steps."""

from __future__ import annotations

from dataclasses import replace

from services.cases.case.locked import LockedCase
from services.cases.contract.events.orders import OrderProgressed, OrderReopened
from services.cases.domain.order_moves import OPEN
from services.cases.model import WorkOrder
from services.cases.orders.locked_order import LockedOrder
from services.cases.orders.outages import still_off
from services.cases.orders.pairs import open_turn_ons
from services.cases.orders.turn_ons import place_urgent_turn_on
from services.cases.store import cases, orders
from services.chassis.db.work import Work
from services.notify.contract.events.incidents import IncidentWaterChanged


def on_incident_water_changed(event: IncidentWaterChanged, work: Work) -> None:
    """Mark the orders as done by the person who recorded the step."""
    work = replace(work, actor=work.actor.model_copy(update={"name": event.by}))
    linked = work.session.get(WorkOrder, event.order_id)
    if linked is None or linked.kind not in {"shut_off", "turn_on"}:
        return
    row = cases.lock_for_event(work.session, linked.case_id, work.actor.utility)
    if row is None:
        return
    work.session.refresh(linked)  # it may have changed while waiting for the case lock
    case = LockedCase(work, row)
    if not event.is_on and linked.status == "done":
        _reopen_turn_on(case)
    done = []
    if linked.kind == "shut_off" and linked.status in OPEN:
        done.append(_complete(LockedOrder(case, linked)))
    if event.is_on and (turn_on := _turn_on_for(case, linked)):
        done.append(_complete(turn_on))
    for order in done:  # after both changes, because each event reports the whole outage
        order.emit(OrderProgressed, turn_on_missing=order.water.lacks_turn_on_order)


def _complete(order: LockedOrder) -> LockedOrder:
    order.record(action="complete", status="done")
    return order


def _reopen_turn_on(case: LockedCase) -> None:
    """Undo the latest turn-on, because the water is off again."""
    placed = orders.list_of_case(case.work.session, case.row.id)
    done = [each for each in placed if each.kind == "turn_on" and each.status == "done"]
    if done and not still_off(placed):
        order = LockedOrder(case, max(done, key=lambda each: each.changed_at))
        order.release_window()
        order.row.urgent = True
        order.record(action="reopen", status="accepted")
        order.emit(OrderReopened)


def _turn_on_for(case: LockedCase, linked: WorkOrder) -> LockedOrder | None:
    """Return the turn-on that ends the order's outage, adding one if needed."""
    placed = orders.list_of_case(case.work.session, case.row.id)
    for off in still_off(placed):
        own = open_turn_ons(off, placed)
        if linked in own:
            return LockedOrder(case, linked)
        if linked is off:
            return LockedOrder(case, own[0]) if own else place_urgent_turn_on(case, off)
    return None
