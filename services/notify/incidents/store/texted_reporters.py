"""Queries for the limits on SMS to reporters."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from sqlalchemy import (
    ColumnElement,
    func,
    literal,
    select,
)
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Delivery
from services.notify.incidents.model.incidents import Incident
from services.notify.incidents.store.incidents import IS_BATCHED


def unbatched(session: Session, references: Collection[str], limit: int) -> Sequence[Incident]:
    """Return up to `limit` of these incidents that are paged individually, not in a batch.

    Those whose reporter's network has sent the fewest reports come first.
    """
    return session.scalars(
        select(Incident)
        .where(Incident.reference.in_(references), ~IS_BATCHED)
        .order_by(Incident.source_count, Incident.reported_at)
        .limit(limit)
    ).all()


def notified_reporters(
    session: Session, utility: str, cause: str, since: datetime
) -> list[tuple[str, str]]:
    """Return the (phone, source) pairs of the reporters who were sent an SMS after `since`.

    The deliveries are identified by a cause made of `cause` and the report's reference.
    """
    return _texted(
        session,
        cause,
        since,
        Incident.utility == utility,
        (Incident.acknowledged_at > since) | (Incident.resolved_at > since),
    )


def linked_reporters(
    session: Session, utility: str, cause: str, since: datetime
) -> list[tuple[str, str]]:
    """Like `notified_reporters`, for an SMS that is sent within an hour of the report."""
    recent = Incident.reported_at > since - timedelta(hours=1)
    return _texted(session, cause, since, Incident.utility == utility, recent)


def _texted(
    session: Session, cause: str, since: datetime, *conditions: ColumnElement[bool]
) -> list[tuple[str, str]]:
    texted = (
        select(Delivery.recipient, Incident.source)
        .join(Incident, Delivery.cause == literal(cause) + Incident.reference)
        .where(*conditions, Delivery.created_at > since)
    )
    return [(row[0], row[1]) for row in session.execute(texted)]


def lock_status_links(session: Session, utility: str) -> None:
    """Serialise a utility's status links, so that simultaneous reports cannot exceed the limits."""
    key = func.hashtextextended(f"status-links:{utility}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))
