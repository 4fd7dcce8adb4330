"""Queries for the backlog of journals and for what was written on a case."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from services.cases.model import (
    Case,
    CaseMessage,
    DeliveredItem,
    FirmRequest,
    JournalBackfill,
    JournalBacklog,
    LetterItem,
    Opinion,
    PreviousFirm,
)

BATCH_SIZE = 20


def take_backlog(session: Session) -> Sequence[Case]:
    """Lock a batch of queued cases and remove them from the backlog."""
    return _take(session, JournalBacklog) or _take(session, JournalBackfill)


def _take(session: Session, queue: type[JournalBacklog | JournalBackfill]) -> Sequence[Case]:
    rows = session.scalars(
        select(Case)
        .join(queue, queue.case_id == Case.id)
        .order_by(queue.case_id)
        .limit(BATCH_SIZE)
        .with_for_update(of=Case, skip_locked=True)
    ).all()
    if rows:
        taken = queue.case_id.in_([row.id for row in rows])
        session.execute(delete(queue).where(taken))
    return rows


def list_messages(session: Session, case_id: str) -> Sequence[CaseMessage]:
    """List the messages and internal notes."""
    return session.scalars(
        select(CaseMessage).where(CaseMessage.case_id == case_id).order_by(CaseMessage.number)
    ).all()


def list_items(session: Session, case_id: str) -> Sequence[LetterItem]:
    """List the items of all the case's deficiency letters."""
    return session.scalars(
        select(LetterItem).where(LetterItem.case_id == case_id).order_by(LetterItem.number)
    ).all()


def list_previous_firms(session: Session, case_id: str) -> Sequence[PreviousFirm]:
    """List the firms that the case was transferred from, earliest first."""
    return session.scalars(
        select(PreviousFirm).where(PreviousFirm.case_id == case_id).order_by(PreviousFirm.until)
    ).all()


def list_opinions(session: Session, case_id: str) -> Sequence[Opinion]:
    """List the requests for an opinion, answered or not."""
    return session.scalars(select(Opinion).filter_by(case_id=case_id)).all()


def list_deliveries(session: Session, case_id: str) -> Sequence[DeliveredItem]:
    """List the documentation items, including those of earlier decisions."""
    return session.scalars(select(DeliveredItem).filter_by(case_id=case_id)).all()


def list_takeovers(session: Session, case_id: str) -> Sequence[FirmRequest]:
    """List other firms' requests to take over the case."""
    return session.scalars(select(FirmRequest).filter_by(case_id=case_id, kind="takeover")).all()
