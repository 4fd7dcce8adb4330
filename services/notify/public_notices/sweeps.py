"""Periodic tasks of public notices."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.public_notices import alerts, approval, pacing, store, subscribers
from services.notify.public_notices.rules import RULES

UNCONFIRMED_RETENTION = timedelta(days=1)


def call_about_notices(work: Work) -> int:
    """For each draft notice that awaits a second person's approval, call the next approver."""
    kinds = [kind for kind, rule in RULES.items() if rule.two_persons]
    waiting = store.unreleased(work.session, kinds, work.now - approval.CALL_AFTER)
    return sum(approval.call_next_approver(work, draft) for draft in waiting)


def alert_subscribers(work: Work) -> int:
    """Process a batch of subscribers on each channel whose earlier alerts have nearly left."""
    runs = [run for channel in pacing.AT_ONCE if (run := pacing.lock_next(work, channel))]
    for run in runs:
        alerts.send_some(work, run)
    return len(runs)


def purge_unconfirmed_subscriptions(work: Work) -> int:
    """Delete the subscriptions that were never confirmed; return the number deleted."""
    return subscribers.delete_unconfirmed(work.session, work.now - UNCONFIRMED_RETENTION)
