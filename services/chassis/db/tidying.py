"""Retention of idempotency keys and processed events in the chassis tables."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import CursorResult, delete
from sqlalchemy.orm import Session

from services.chassis.db.tables import Idempotency, Inbox, Outbox

KEEP_KEYS = timedelta(days=7)
"""Retention of idempotency keys: longer than any client retries a request."""
KEEP_EVENTS = timedelta(days=30)
"""Retention of processed events: longer than any queue holds one, so duplicates are detected."""


def tidy(session: Session, at: datetime) -> int:
    """Delete expired idempotency keys, inbox events and outbox events; return the row count."""
    statements = (
        delete(Idempotency).where(Idempotency.at < at - KEEP_KEYS),
        delete(Inbox).where(Inbox.handled_at < at - KEEP_EVENTS),
        delete(Outbox).where(Outbox.published_at < at - KEEP_EVENTS),
    )
    dropped = 0
    for statement in statements:
        result = session.execute(statement)
        dropped += result.rowcount if isinstance(result, CursorResult) else 0
    return dropped
