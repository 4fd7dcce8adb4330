"""The periodic task that returns repair orders to the queue."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.repair_orders import order, store
from services.chassis.db.work import Work


def queue_overdue_repairs(work: Work) -> int:
    """Queue the orders whose deadline has passed, and assign those that have nobody responsible."""
    changed = 0
    for row in store.lock_neglected(work.session, work.now):
        case, before = lock_as_system(work, row), (row.waiting_on, row.caseworker_id)
        if row.caseworker_id is None and (person := order.find_responsible(case)):
            order.assign(case, person)
        order.update(case)
        if before != (row.waiting_on, row.caseworker_id):
            row.utility_news_at, changed = work.now, changed + 1
    return changed
