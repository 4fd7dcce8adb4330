"""Queries for recent calls and SMS to an on-call phone, used for rate limiting."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Attempt, Delivery

_TRIED_FOR = timedelta(hours=1)
"""An upper bound on how long a delivery to an on-call phone is retried."""


def lock(session: Session, phone: str) -> None:
    """Take an advisory lock that serialises rate-limit checks and calls for a phone."""
    key = f"phone:{phone}"
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended(key, 0))))


def calls(session: Session, phone: str, since: datetime) -> Sequence[datetime]:
    """Return the times of calls to the phone, oldest first, excluding rejected attempts."""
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
    """Return the creation times of queued calls that have no attempt yet, oldest first."""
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
    """Return the number of emergency SMS queued for the phone after `since`."""
    written = select(func.count()).where(
        Delivery.recipient == phone,
        Delivery.created_at > since,
        Delivery.channel == "sms",
        Delivery.urgency == "emergency",
    )
    return session.scalar(written) or 0
