"""Queries for shift handover notes."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.notify.incidents.model.shift_notes import ShiftNote


def latest(session: Session, utility: str, limit: int) -> Sequence[ShiftNote]:
    """Return the utility's latest handover notes, newest first."""
    written = select(ShiftNote).where(ShiftNote.utility == utility)
    return session.scalars(written.order_by(ShiftNote.id.desc()).limit(limit)).all()
