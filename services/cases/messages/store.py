"""Queries for debounced notifications of unread messages, and for colleagues to mention."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import delete, or_, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.dialogue import Side
from services.cases.contract.types.parties import PersonRef
from services.cases.model import Case, MessageNotice
from services.cases.store import identity
from services.chassis.messages import Actor

DEBOUNCE = timedelta(seconds=60)
"""Debounce period: messages closer together than this share one notification."""
MAX_DELAY = timedelta(minutes=10)
"""Maximum delay of a notification while new messages continue to arrive."""
BATCH_SIZE = 100


def schedule(session: Session, case: Case, side: Side, at: datetime) -> None:
    """Schedule, or postpone, the notification of unread messages to the firm or the utility."""
    session.execute(
        insert(MessageNotice)
        .values(case_id=case.id, side=side, first_at=at, last_at=at)
        .on_conflict_do_update(index_elements=["case_id", "side"], set_={"last_at": at})
    )


def cancel(session: Session, case: Case, side: Side) -> None:
    """Cancel the pending notification to the firm or the utility, which has read the messages."""
    session.execute(delete(MessageNotice).filter_by(case_id=case.id, side=side))


def lock_due(session: Session, at: datetime) -> list[tuple[MessageNotice, Case]]:
    """Lock the due notifications and their cases, longest waiting first.

    Locked cases are skipped: a new message would postpone the notification anyway.
    """
    rows = session.execute(
        select(MessageNotice, Case)
        .join(Case, Case.id == MessageNotice.case_id)
        .where(
            or_(MessageNotice.last_at <= at - DEBOUNCE, MessageNotice.first_at <= at - MAX_DELAY)
        )
        .order_by(MessageNotice.first_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    )
    return [(notice, case) for notice, case in rows]


def list_colleagues(session: Session, actor: Actor) -> list[PersonRef]:
    return [x for x in list_readers(session, actor.utility) if x.person_id != actor.user_id]


def list_readers(session: Session, utility: str) -> list[PersonRef]:
    """Return the utility's active staff who may read cases, sorted by name."""
    return identity.list_staff(session, utility, *STAFF_READERS)
