"""Periodic tasks that expire webhooks and purge the delivery log."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.notify.webhooks import queue, store


def purge_webhook_deliveries(work: Work) -> int:
    """Delete a batch of deliveries that have passed the retention period."""
    return store.purge(work.session, work.now)


def expire_webhooks(work: Work) -> int:
    """Warn once before a webhook expires, and pause it when it has; return the number handled."""
    due = store.lock_expiring(work.session, work.now)
    for webhook in due:
        if webhook.expires_at and webhook.expires_at <= work.now:
            # The previous release cannot load the reason "expired", so the view derives it.
            queue.stop(work, webhook, "by_owner")
        else:
            webhook.warned_at = work.now
            queue.mail_owner(work, webhook, "webhook_expiring")
    return len(due)
