"""Queries for a case's followers."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from services.cases.effects.model import EffectBacklog
from services.cases.model import Case, CaseDocument

BATCH_SIZE = 20


def lock(session: Session, row: Case) -> None:
    """Lock and reload a case that this transaction may have changed already."""
    session.flush()
    session.refresh(row, with_for_update=True)


def list_followers(session: Session, row: Case) -> Sequence[Case]:
    """Return the followers unlocked. One that changes meanwhile waits for the main case's lock."""
    found = select(Case).where(Case.id.in_(row.effects.followers)).order_by(Case.number)
    return session.scalars(found).all() if row.effects.followers else []


def find_decision_letter(session: Session, row: Case) -> str | None:
    """Return the id of the newest letter of the case's present decision, once it is issued."""
    return session.scalar(
        select(CaseDocument.document_id)
        .filter_by(case_id=row.id, letter="decision")
        .where(CaseDocument.heard_at >= row.decided_at)
        .order_by(CaseDocument.heard_at.desc(), CaseDocument.document_id.collate("C").desc())
        .limit(1)
    )


def take_backlog(session: Session) -> Sequence[Case]:
    """Lock a batch of cases and remove them from the backlog."""
    queued = select(Case).join(EffectBacklog, EffectBacklog.case_id == Case.id).limit(BATCH_SIZE)
    rows = session.scalars(queued.with_for_update(of=Case, skip_locked=True)).all()
    if rows:
        session.execute(
            delete(EffectBacklog).where(EffectBacklog.case_id.in_([x.id for x in rows]))
        )
    return rows
