"""When the lifeline rings for a report nobody has rung for: pure, from its age and the tries."""

from __future__ import annotations

from datetime import datetime, timedelta

from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery.rules.call_limits import is_gathered

GRACE = timedelta(seconds=3)
"""How long notify has, from the report, until the provider has accepted its ring."""
GRACE_GATHERED = timedelta(seconds=90)
"""The same for what a source sent beyond its first few reports: notify tells of many at once."""
PAUSE_BETWEEN_TRIES = timedelta(seconds=3)
LATE = timedelta(seconds=60)
KEEP_MARKERS = timedelta(days=8)
"""A day longer than the gateway keeps the reports they stand beside."""


def is_late(report: EmergencyReport, now: datetime) -> bool:
    """Nobody has been rung for it a minute after somebody should have been."""
    return now - report.reported_at > _grace(report.source_count) + LATE


def is_due(
    reported_at: datetime, source_count: int, last_try_at: datetime | None, now: datetime
) -> bool:
    """Ring unless notify still has time; try again until it is accepted.

    A report dated in the future (a clock that was set back) is rung at once: waiting for its
    time could be for ever.
    """
    if timedelta(0) <= now - reported_at < _grace(source_count):
        return False
    return last_try_at is None or not timedelta(0) <= now - last_try_at < PAUSE_BETWEEN_TRIES


def _grace(source_count: int) -> timedelta:
    return GRACE_GATHERED if is_gathered(source_count) else GRACE
