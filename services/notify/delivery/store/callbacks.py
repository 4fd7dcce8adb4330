"""Queries for provider ids, and for callbacks that arrive before their provider id is stored."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Attempt, Delivery, EarlyCallback
from services.notify.delivery.rules.callback import furthest
from services.notify.delivery.rules.delivery import State


def lock_by_provider_id(session: Session, provider_id: str) -> Delivery | None:
    """Lock and return the delivery that has an attempt with this provider id."""
    return session.scalars(
        select(Delivery)
        .join(Attempt, Attempt.delivery_id == Delivery.id)
        .where(Attempt.provider_id == provider_id)
        .with_for_update(of=Delivery)
    ).one_or_none()


def is_resent(session: Session, provider_id: str) -> bool:
    """Return whether the provider dropped this message, and a new attempt replaces it."""
    outcome = select(Attempt.outcome).where(Attempt.provider_id == provider_id)
    return bool(provider_id) and session.scalar(outcome) == "nottaken"


def lock_provider_id(session: Session, provider_id: str) -> None:
    """Serialise the response and the callbacks for a provider id. Call before locking any row."""
    session.execute(select(func.pg_advisory_xact_lock(func.hashtextextended(provider_id, 0))))


def last_unanswered(session: Session, delivery_id: str) -> int | None:
    """Return the number of the latest attempt whose response was lost."""
    return session.scalar(
        select(Attempt.number)
        .where(Attempt.delivery_id == delivery_id, Attempt.provider_id.is_(None))
        .where(Attempt.outcome.is_(None) | (Attempt.outcome == "unknown"))
        .order_by(Attempt.number.desc())
        .limit(1)
    )


def provider_ids(session: Session, recipient: str) -> frozenset[str]:
    """Return the provider ids of the latest 200 attempts to the recipient."""
    names = session.scalars(
        select(Attempt.provider_id)
        .join(Delivery, Attempt.delivery_id == Delivery.id)
        .where(Delivery.recipient == recipient, Attempt.provider_id.is_not(None))
        .order_by(Attempt.started_at.desc())
        .limit(200)
    )
    return frozenset(name for name in names if name)


def add_early(session: Session, provider_id: str, state: State, error: str, at: datetime) -> None:
    """Store a callback for an unknown provider id.

    Of several, the most advanced state is retained.
    """
    session.execute(
        insert(EarlyCallback)
        .values(provider_id=provider_id, state="waiting", error="", at=at)
        .on_conflict_do_nothing()
    )
    early = session.scalars(
        select(EarlyCallback).where(EarlyCallback.provider_id == provider_id).with_for_update()
    ).one()
    reached = furthest(state, early.state)
    if reached != early.state:
        early.state, early.error = reached, error


def take_early(session: Session, provider_id: str) -> EarlyCallback | None:
    """Remove and return the stored early callback for a provider id, if any."""
    return session.execute(
        delete(EarlyCallback)
        .where(EarlyCallback.provider_id == provider_id)
        .returning(EarlyCallback)
    ).scalar_one_or_none()


def delete_early(session: Session, before: datetime) -> int:
    """Delete early callbacks that never matched a delivery; return the number deleted."""
    dropped = session.execute(
        delete(EarlyCallback).where(EarlyCallback.at < before).returning(EarlyCallback.provider_id)
    ).all()
    return len(dropped)
