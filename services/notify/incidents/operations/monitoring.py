"""Health check of emergency paging."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.contract.operations.watching import CheckWatch, WatchState
from services.notify.delivery.rules.account_faults import ALERT_AFTER
from services.notify.delivery.rules.delivery import Urgency
from services.notify.delivery.store import account_faults, deliveries
from services.notify.incidents.store import escalations

LATE = timedelta(seconds=60)
URGENT: tuple[Urgency, ...] = ("emergency", "code")


def check_watch(_request: CheckWatch, work: Work) -> WatchState:
    """Return the stages of emergency paging that are late; any entry stops the monitoring
    heartbeat.

    When both the mail and SMS accounts are rejected, the missing heartbeat is the only way to raise
    an alarm.
    """
    before = work.now - LATE
    late = [f"{urgency} messages" for urgency in URGENT if deliveries.is_one_due(urgency, before)]
    if escalations.is_one_late(work.session, before):
        late.append("incidents")
    faults = account_faults.list_all(work.session)
    if {"email", "sms"} <= {each.account for each in faults if work.now - each.since > ALERT_AFTER}:
        late.append("provider accounts")
    return WatchState(late=late)
