"""What staff record about an outage in notify, applied to its orders and repair orders."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from sqlalchemy.dialects.postgresql import insert

from services.cases.case.locked import LockedCase
from services.cases.contract.events.orders import OrderProgressed, OrderReopened
from services.cases.domain.order_moves import OPEN
from services.cases.model import WorkOrder
from services.cases.model.orders import KnownOutage
from services.cases.orders.locked_order import LockedOrder
from services.cases.orders.turn_ons import place_urgent_turn_on
from services.cases.store import cases
from services.chassis.db.work import Work
from services.notify.contract.events.incidents import IncidentWaterChanged
from services.notify.contract.events.outages import OutageFactRecorded


def on_outage_fact_recorded(event: OutageFactRecorded, work: Work) -> None:
    """Store the fact for each of the outage's incidents, unless a later one is stored."""
    fact = {"fact": event.kind, "at": event.at}
    for incident in event.incidents:
        key = {"utility": work.actor.utility, "incident": incident, "outage_id": event.outage_id}
        work.session.execute(
            insert(KnownOutage)
            .values(**key, **fact)
            .on_conflict_do_update(
                index_elements=[*key], set_=fact, where=KnownOutage.at <= event.at
            )
        )


def on_incident_water_changed(event: IncidentWaterChanged, work: Work) -> None:
    """Mark the orders as done by the person who recorded the fact, and at that time."""
    at = event.at or (work.cause.at if work.cause else work.now)
    work = replace(work, actor=work.actor.model_copy(update={"name": event.by}))
    row = work.session.get(WorkOrder, event.order_id)
    if row is None or row.kind != "shut_off":
        return
    if case := cases.lock_for_event(work.session, row.case_id, work.actor.utility):
        work.session.refresh(row)  # it may have changed while waiting for the case lock
        _apply(LockedOrder(LockedCase(work, case), row), at, is_on=event.is_on)


def _apply(shut_off: LockedOrder, at: datetime, *, is_on: bool) -> None:
    case, outage = shut_off.case, shut_off.water.of(shut_off.row)
    if outage.changed_at and outage.changed_at > at:
        return
    if outage.ended_by and not is_on:
        order = LockedOrder(case, outage.ended_by)
        order.release_window()
        order.row.urgent = True
        order.record(action="reopen", status="accepted", at=at)
        order.emit(OrderReopened)
    done = [shut_off] if shut_off.row.status in OPEN else []
    if is_on and not outage.is_over:
        own = [LockedOrder(case, each) for each in outage.open_turn_ons]
        done.append(own[0] if own else place_urgent_turn_on(case, shut_off.row))
    for order in done:
        order.record(action="complete", status="done", at=at)
    for order in done:  # after both changes, because each event reports the whole outage
        order.emit(OrderProgressed, turn_on_missing=order.water.of(shut_off.row).is_left_off)
