"""Periodic tasks of message delivery."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.delivery import digests
from services.notify.delivery.store import callbacks, preferences

CALLBACK_RETENTION = timedelta(days=1)


def send_digests(work: Work) -> int:
    """Send one person's digest for one utility; return the number of items in it."""
    return digests.send(work, preferences.take_due(work.session, work.now))


def purge_stray_callbacks(work: Work) -> int:
    """Delete old callbacks that never matched a delivery; return the number deleted."""
    return callbacks.delete_early(work.session, work.now - CALLBACK_RETENTION)
