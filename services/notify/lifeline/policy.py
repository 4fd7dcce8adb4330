"""Pure rules for when the lifeline calls about a report, based on its age and earlier attempts."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.contract.types.lifelines import Standby
from services.notify.delivery.rules.call_limits import is_batched

GRACE = timedelta(seconds=3)
"""How long notify has after a report to get its call accepted before the lifeline calls."""
GRACE_GATHERED = timedelta(seconds=90)
"""The longer grace period for batched reports, which notify pages together."""
PAUSE_BETWEEN_TRIES = timedelta(seconds=3)
TAKEOVER = timedelta(seconds=4)
"""How long each lifeline has to get a call accepted before the next in rank calls too."""
LONGEST_STANDBY = timedelta(seconds=12)
STANDBY_STALE = timedelta(seconds=2.5)
LATE = timedelta(seconds=60)
MARKER_RETENTION = timedelta(days=8)
"""Retention of marker files: one day longer than the gateway retains the reports."""


def is_late(report: EmergencyReport, now: datetime) -> bool:
    """Return whether an unpaged report is more than a minute past its grace period."""
    return now - report.reported_at > _grace(report.source_count) + LATE


def is_due(
    reported_at: datetime, source_count: int, last_try_at: datetime | None, now: datetime
) -> bool:
    """Return whether to call now: the grace period and the pause between attempts are both over.

    A report dated in the future (clock set back) is due at once, rather than waiting indefinitely.
    """
    if timedelta(0) <= now - reported_at < _grace(source_count):
        return False
    return last_try_at is None or not timedelta(0) <= now - last_try_at < PAUSE_BETWEEN_TRIES


def standby_delay(standby: Standby, now: datetime) -> timedelta:
    """Return how long this lifeline leaves a due report to the other lifelines.

    A stale file means that the gateway is down and no markers arrive. If it had peers, they are
    better placed to call, so this lifeline goes last.
    """
    if abs(now - standby.at) > STANDBY_STALE:
        return LONGEST_STANDBY if standby.peers else timedelta(0)
    return min(standby.rank * TAKEOVER, LONGEST_STANDBY)


def _grace(source_count: int) -> timedelta:
    return GRACE_GATHERED if is_batched(source_count) else GRACE
