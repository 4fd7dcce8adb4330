"""Record what a case's shut-off orders report as facts about their outages."""

from __future__ import annotations

from datetime import datetime

from services.cases.contract.events import orders
from services.chassis.db.work import Work
from services.notify.incidents import water
from services.notify.outages import areas, store
from services.notify.outages.recording import Change, changing
from services.notify.publishing.shut_offs import SCHEDULED, draft_if_needed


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
    """Store the order's new facts, and its times."""
    outage = change.outage
    outage.order_phase = order.phase
    stored = store.facts_of(change.work.session, [outage.id])[outage.id]
    known = {(each.kind, each.at) for each in stored if each.source == "order"}
    for fact in order.facts:
        if (fact.kind, fact.at) not in known:
            change.add_fact(fact.kind, at=fact.at or at)
    if order.phase in SCHEDULED:
        is_moved = order.starts_at != outage.starts_at
        if order.phase == "off" or change.state.phase != "off":
            outage.starts_at = order.starts_at
        if order.end_confirmed:
            outage.ends_at = order.ends_at
        elif order.ends_at is None or is_moved:
            outage.ends_at = None
