"""The periodic task that reminds of orders that the zone has not answered."""

from __future__ import annotations

from datetime import datetime

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.orders import OrderUnanswered
from services.cases.domain.deadlines import local_day
from services.cases.model import WorkOrder
from services.cases.orders.locked_order import LockedOrder
from services.cases.store import due
from services.chassis.db.work import Work
from services.chassis.norway import add_working_days, start_of_day


def remind_of_orders(work: Work) -> int:
    """Remind the zone on the working day before an order, and both sides when it has passed."""
    found = [
        x for x in due.lock_unanswered_orders(work.session, work.now) if _is_due(x[0], work.now)
    ]
    for row, case_row in found[: due.BATCH_SIZE]:
        order, row.reminded_at = LockedOrder(lock_as_system(work, case_row), row), work.now
        order.case.update_turn()
        shut_offs = (each.shut_off for each in order.water.outages)
        is_second = row.kind == "turn_on" and any(
            each.id in row.outage_ids and each.status == "sent" for each in shut_offs
        )
        if not (is_second or row.is_held):  # the zone answers a shut-off with its turn-on
            order.emit(OrderUnanswered, late=row.is_missed(work.now), zone_email=order.zone_email)
    return len(found)


def _is_due(row: WorkOrder, now: datetime) -> bool:
    """An order that was placed on the day before needs no reminder until it has passed."""
    remind_at = start_of_day(add_working_days(local_day(row.starts_at or now), -1))
    return row.is_missed(now) or row.changed_at < remind_at <= now
