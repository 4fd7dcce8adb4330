"""How often a phone on call was called and texted lately, and which phones ring now."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Attempt, Delivery

_TRIED_FOR = timedelta(hours=1)
"""No delivery to a phone on call is tried for longer."""


def lock(session: Session, phone: str) -> None:
    """Let those who count a phone's calls and then call it follow each other."""
    key = f"phone:{phone}"
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended(key, 0))))


def calls(session: Session, phone: str, since: datetime) -> Sequence[datetime]:
    """When it was called, oldest first; what the provider surely did not take is left out."""
    return session.scalars(
        select(Attempt.started_at)
        .join(Delivery, Attempt.delivery_id == Delivery.id)
        .where(
            Delivery.recipient == phone,
            Delivery.created_at > since - _TRIED_FOR,
            Delivery.channel == "call",
            Attempt.started_at > since,
            or_(Attempt.outcome.is_(None), Attempt.outcome.not_in(["nottaken", "refused"])),
        )
        .order_by(Attempt.started_at)
    ).all()


def planned_calls(session: Session, phone: str, since: datetime) -> Sequence[datetime]:
    """When calls were decided on that have not been tried yet, oldest first."""
    return session.scalars(
        select(Delivery.created_at)
        .where(
            Delivery.recipient == phone,
            Delivery.created_at > since - _TRIED_FOR,
            Delivery.channel == "call",
            Delivery.state == "waiting",
            Delivery.attempts == 0,
        )
        .order_by(Delivery.created_at)
    ).all()


def texts(session: Session, phone: str, since: datetime) -> int:
    """How many texts about emergencies were written to it."""
    written = select(func.count()).where(
        Delivery.recipient == phone,
        Delivery.created_at > since,
        Delivery.channel == "sms",
        Delivery.urgency == "emergency",
    )
    return session.scalar(written) or 0
