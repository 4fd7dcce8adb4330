"""The periodic task that returns repair orders to the queue."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.repair_orders import store
from services.chassis.db.work import Work


def queue_overdue_repairs(work: Work) -> int:
    """Make it the utility's turn when the time to comment or to repair has run out."""
    rows = store.lock_overdue(work.session, work.now)
    for row in rows:
        lock_as_system(work, row).update_waiting_on()
        row.utility_news_at = work.now
    return len(rows)
