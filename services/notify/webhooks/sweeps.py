"""The periodic task that purges the delivery log."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.webhooks import store


def purge_webhook_deliveries(work: Work) -> int:
    """Delete a batch of deliveries that have passed the retention period."""
    return store.purge(work.session, work.now)
