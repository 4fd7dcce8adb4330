"""Periodic tasks of message delivery."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.delivery import digests
from services.notify.delivery.store import callbacks, preferences

CALLBACKS_KEPT = timedelta(days=1)


def send_digests(work: Work) -> int:
    """One person's gathered news of one utility, in one e-mail; returns how many it holds."""
    return digests.send(work, preferences.take_due(work.session, work.now))


def forget_stray_callbacks(work: Work) -> int:
    """Drop callbacks that never found their message; returns how many."""
    return callbacks.delete_early(work.session, work.now - CALLBACKS_KEPT)
