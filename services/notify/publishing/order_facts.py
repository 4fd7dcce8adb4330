"""Record what a case's shut-off orders report as facts about their outages."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events import orders
from services.chassis.db.work import Work
from services.notify.incidents import water
from services.notify.outages import areas, store
from services.notify.outages.recording import Change, changing
from services.notify.outages.rules import FactKind
from services.notify.publishing.shut_offs import SCHEDULED, draft_if_needed

_WATER: dict[str, FactKind] = {"off": "off", "restored": "on"}


def follow_order(work: Work, event: orders.OrderEvent) -> None:
    """Apply the shut-offs in an event, unless a later revision of the case has been applied."""
    session, utility = work.session, work.actor.utility
    if event.outages:
        store.lock(session, utility)
    for order in event.outages:
        outage = store.of_order(session, utility, order.order_id) or store.add(
            session, utility, id=order.order_id, order_id=order.order_id, is_tracked=True
        )
        if event.revision <= outage.revision:
            continue
        outage.revision, is_new = event.revision, outage.order_phase not in SCHEDULED
        outage.order_id = order.order_id
        outage.place = areas.street_of(event.place) or event.order.number
        with changing(work, outage, "order", event.order.number) as change:
            _record(change, order, work.cause.at if work.cause else work.now)
        around = areas.around(order.lat, order.lon, order.radius_metres)
        shapes = around or water.area_of(session, outage, order.radius_metres)
        draft_if_needed(change, shapes, is_new=is_new)


def _record(change: Change, order: orders.Outage, at: datetime) -> None:
    outage, state = change.outage, change.state
    before, outage.order_phase = outage.order_phase, order.phase
    is_water_changed = _WATER.get(before) != _WATER.get(order.phase) or (
        order.changed_at != outage.order_changed_at
    )
    outage.order_changed_at = order.changed_at
    # Undoing the order does not turn on water that staff have recorded as off elsewhere.
    is_others = state.phase == "off" and state.since and state.since.source != "order"
    if is_water_changed and (order.phase in _WATER or not is_others):
        change.add_fact(_WATER.get(order.phase, "undone"), at=order.changed_at or at)
    phase = change.state.phase
    is_new_plan = (
        before != "confirmed" or order.starts_at != outage.starts_at or phase != state.phase
    )
    if order.phase == "confirmed" and phase in ("none", "undone") and is_new_plan:
        change.add_fact("planned", at=at)
    elif order.phase in ("postponed", "cancelled") and phase == "planned":
        change.add_fact("undone", at=at)
    if order.phase in SCHEDULED:
        is_moved = order.starts_at != outage.starts_at
        if order.phase == "off" or phase != "off":
            outage.starts_at = order.starts_at
        if order.end_confirmed:
            outage.ends_at = order.ends_at
        elif order.ends_at is None or is_moved:
            outage.ends_at = None
