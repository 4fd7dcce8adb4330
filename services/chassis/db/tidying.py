"""Retention of idempotency keys and processed events in the chassis tables."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import CursorResult, delete
from sqlalchemy.orm import Session

from services.chassis.db.tables import Idempotency, Inbox, Outbox

KEY_RETENTION = timedelta(days=7)
"""Retention of idempotency keys: longer than any client retries a request."""
EVENT_RETENTION = timedelta(days=30)
"""Retention of processed events: longer than any queue holds one, so duplicates are detected."""


def tidy(session: Session, at: datetime) -> int:
    """Delete expired idempotency keys, inbox events and outbox events; return the row count."""
    statements = (
        delete(Idempotency).where(Idempotency.at < at - KEY_RETENTION),
        delete(Inbox).where(Inbox.handled_at < at - EVENT_RETENTION),
        delete(Outbox).where(Outbox.published_at < at - EVENT_RETENTION),
    )
    dropped = 0
    for statement in statements:
        result = session.execute(statement)
        dropped += result.rowcount if isinstance(result, CursorResult) else 0
    return dropped
