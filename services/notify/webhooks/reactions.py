"""The handler that turns new feed items into deliveries."""

from __future__ import annotations

from services.cases.contract.events.feed import FeedExtended
from services.chassis.db.work import Work
from services.notify.webhooks import queue, store


def on_feed_extended(event: FeedExtended, work: Work) -> None:
    """Queue each feed's new changes for the webhooks of that feed's reader."""
    for webhook in store.lock_subscribers(work.session, event.utility, list(event.changes)):
        changes = event.changes[webhook.firm_id]
        queue.add_changes(work, webhook, changes)
        if disposed := [each.case_id for each in changes if each.type == "case.disposed"]:
            store.erase_references(work.session, webhook.webhook_id, disposed)
