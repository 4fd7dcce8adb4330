"""Queries that check and delete a case at the end of its retention period."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, exists, select
from sqlalchemy.orm import Session

from services.cases.domain.statuses import ENDED
from services.cases.model import (
    Base,
    Case,
    CaseHistory,
    CaseMessage,
    DisposedCase,
    MessageReading,
)


def has_running_follow_up(session: Session, case_id: str) -> bool:
    """Return whether a case that refers to this one has not ended."""
    following = select(CaseHistory.facts["case_id"].as_string()).where(
        CaseHistory.case_id == case_id, CaseHistory.action == "refer"
    )
    running = exists().where(Case.id.in_(following), Case.status.not_in(ENDED))
    return bool(session.scalar(select(running)))


def delete_case(session: Session, row: Case, now: datetime) -> None:
    """Delete a locked case and its rows in every table that has a `case_id` column."""
    case_id = row.id
    session.add(DisposedCase(id=case_id, utility=row.utility, number=row.number, at=now))
    session.flush()
    session.expunge_all()
    messages = select(CaseMessage.id).where(CaseMessage.case_id == case_id)
    session.execute(delete(MessageReading).where(MessageReading.message_id.in_(messages)))
    for table in reversed(Base.metadata.sorted_tables):
        if "case_id" in table.c:
            session.execute(delete(table).where(table.c.case_id == case_id))
    session.execute(delete(Case).where(Case.id == case_id))
