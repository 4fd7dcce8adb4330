"""Periodic tasks of public notices."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.public_notices import alerts, approval, store, subscribers
from services.notify.public_notices.rules import RULES

UNCONFIRMED_RETENTION = timedelta(days=1)


def call_about_notices(work: Work) -> int:
    """For each draft notice that awaits a second person's approval, call the next approver."""
    kinds = [kind for kind, rule in RULES.items() if rule.two_persons]
    waiting = store.unreleased(work.session, kinds, work.now - approval.CALL_AFTER)
    return sum(approval.call_next_approver(work, draft) for draft in waiting)


def alert_subscribers(work: Work) -> int:
    """Process one batch of one notice's subscribers, unless earlier alerts are still queued."""
    notice = store.lock_to_alert(work.session, work.now, alerts.URGENT)
    since = work.now - alerts.STUCK_AFTER
    if notice is None or subscribers.count_queued_alerts(work.session, since) > alerts.MAX_QUEUED:
        return 0
    alerts.send_some(work, notice)
    return 1


def purge_unconfirmed_subscriptions(work: Work) -> int:
    """Delete the subscriptions that were never confirmed; return the number deleted."""
    return subscribers.delete_unconfirmed(work.session, work.now - UNCONFIRMED_RETENTION)
