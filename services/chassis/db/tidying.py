"""Retention of idempotency keys and processed events in the chassis tables."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import CursorResult, delete, select
from sqlalchemy.orm import Session

from services.chassis.db.tables import Idempotency, Inbox, Outbox, Restore, RestoreFinding

KEY_RETENTION = timedelta(days=7)
"""Retention of idempotency keys: longer than any client retries a request."""
EVENT_RETENTION = timedelta(days=30)
"""Retention of processed events: longer than any queue holds one, so duplicates are detected."""
REPORT_RETENTION = timedelta(days=30)
"""The report of a restore names people who cannot erase it, so it expires as a backup does."""


def tidy(session: Session, at: datetime) -> int:
    """Delete expired idempotency keys, events and reports of restores; return the row count."""
    old_restores = select(Restore.id).where(Restore.at < at - REPORT_RETENTION)
    statements = (
        delete(Idempotency).where(Idempotency.at < at - KEY_RETENTION),
        delete(Inbox).where(Inbox.handled_at < at - EVENT_RETENTION),
        delete(Outbox).where(Outbox.published_at < at - EVENT_RETENTION),
        delete(RestoreFinding).where(RestoreFinding.restore_id.in_(old_restores)),
    )
    dropped = 0
    for statement in statements:
        result = session.execute(statement)
        dropped += result.rowcount if isinstance(result, CursorResult) else 0
    return dropped
