"""Which side of a case is to be notified of messages it has not read, and when."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import delete, or_, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.types.dialogue import Side
from services.cases.model import Case, MessageNotice

QUIET = timedelta(seconds=60)
"""Messages closer than this are notified of together."""
LONGEST = timedelta(minutes=10)
"""The most a notice waits, however long somebody goes on writing."""
AT_ONCE = 100


def schedule(session: Session, case: Case, side: Side, at: datetime) -> None:
    """Notify the side of one more message, unless it reads it first."""
    session.execute(
        insert(MessageNotice)
        .values(case_id=case.id, side=side, first_at=at, last_at=at)
        .on_conflict_do_update(index_elements=["case_id", "side"], set_={"last_at": at})
    )


def cancel(session: Session, case: Case, side: Side) -> None:
    """The side has read them."""
    session.execute(delete(MessageNotice).filter_by(case_id=case.id, side=side))


def lock_due(session: Session, at: datetime) -> list[tuple[MessageNotice, Case]]:
    """Notices that are due, with their case; both locked, longest waiting first.

    A case somebody else has locked is skipped: a new message postpones its notice anyway.
    """
    rows = session.execute(
        select(MessageNotice, Case)
        .join(Case, Case.id == MessageNotice.case_id)
        .where(or_(MessageNotice.last_at <= at - QUIET, MessageNotice.first_at <= at - LONGEST))
        .order_by(MessageNotice.first_at)
        .limit(AT_ONCE)
        .with_for_update(skip_locked=True)
    )
    return [(notice, case) for notice, case in rows]
