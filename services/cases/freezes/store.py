"""Queries for reminding firms of unanswered deficiency letters before a freeze."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import and_, select
from sqlalchemy.orm import Session

from services.cases.model import Case, FreezeReminder, FreezeWindow, Letter

REMINDER_LEAD_TIME = timedelta(days=7)
"""How long before a freeze the reminder is sent; immediately if it is announced later."""
BATCH_SIZE = 50


def lock_due(session: Session, at: datetime) -> list[tuple[FreezeWindow, Letter, Case]]:
    """Lock the cases with an unanswered deficiency letter whose answer an upcoming freeze will
    block.

    The condition is read in the transaction that records the reminder, and the notify service
    checks it again before sending.
    """
    reminded = and_(
        FreezeReminder.freeze_id == FreezeWindow.id,
        FreezeReminder.case_id == Letter.case_id,
        FreezeReminder.letter == Letter.number,
    )
    rows = session.execute(
        select(FreezeWindow, Letter, Case)
        .join(Letter, Letter.utility == FreezeWindow.utility)
        .join(Case, Case.id == Letter.case_id)
        .outerjoin(FreezeReminder, reminded)
        .where(
            FreezeWindow.cancelled_at.is_(None),
            FreezeWindow.announced_at <= at,
            FreezeWindow.starts_at > at,
            FreezeWindow.starts_at <= at + REMINDER_LEAD_TIME,
            FreezeWindow.blocks.contains(["supplements"]),
            Letter.closed_at.is_(None),
            Case.status == "information_requested",
            FreezeReminder.case_id.is_(None),
        )
        .order_by(FreezeWindow.starts_at, Letter.case_id)
        .limit(BATCH_SIZE)
        .with_for_update(of=Case, skip_locked=True)
    )
    return [(window, letter, case) for window, letter, case in rows]


def add(session: Session, window: FreezeWindow, letter: Letter, at: datetime) -> None:
    """Record that the firm was reminded of this letter before this freeze."""
    reminder = FreezeReminder(
        freeze_id=window.id, case_id=letter.case_id, letter=letter.number, at=at
    )
    session.add(reminder)
