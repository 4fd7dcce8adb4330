"""Queries for the alarm calls of incidents."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sqlalchemy import ARRAY, Text, any_, literal, select
from sqlalchemy.orm import Session
from sqlalchemy.sql.elements import CollectionAggregate

from services.notify.delivery.model.deliveries import Delivery
from services.notify.incidents.model.incidents import Incident


def ringing_calls(session: Session, references: Collection[str]) -> Sequence[Delivery]:
    """Lock and return the unanswered calls that cover these incidents.

    Rows that are already locked are skipped, to avoid a deadlock.
    """
    told_with = select(Incident.called_with).where(Incident.reference == _any_of(references))
    about = {*references, *(lead for lead in session.scalars(told_with) if lead)}
    unanswered = (
        select(Delivery)
        .where(Delivery.subject == _any_of(about))
        .where(Delivery.channel == "call", Delivery.state == "sent")
        .with_for_update(skip_locked=True)
    )
    return session.scalars(unanswered).all()


def _any_of(references: Collection[str]) -> CollectionAggregate[bool]:
    """Return `ANY(array)`, which binds one parameter however many references there are."""
    return any_(literal(list(references), ARRAY(Text)))
