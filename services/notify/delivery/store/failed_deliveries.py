"""Queries for failed deliveries that have not been resent."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select, update
from sqlalchemy.orm import Session

from services.notify.delivery.model.deliveries import Delivery


def list_of_case(session: Session, utility: str, case_id: str) -> Sequence[Delivery]:
    """List a case's failed deliveries that have not been resent, newest first."""
    failed = select(Delivery).where(
        Delivery.case_id == case_id,
        Delivery.state == "failed",
        Delivery.utility == utility,
        Delivery.resent_at.is_(None),
    )
    return session.scalars(failed.order_by(Delivery.id.desc())).all()


def mark_sent_again(
    session: Session, utility: str, message: str, person_id: str, at: datetime
) -> None:
    """Mark a person's failed deliveries of a message as resent, because a new one replaces them."""
    failed = Delivery.state == "failed", Delivery.resent_at.is_(None)
    theirs = Delivery.person_id == person_id, Delivery.message == message
    here = update(Delivery).where(Delivery.utility == utility, *theirs, *failed)
    session.execute(here.values(resent_at=at), execution_options={"synchronize_session": False})
