"""Erasure of a practice utility (a user's private training environment) that has ended."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select, update
from sqlalchemy.orm import Session

from services.chassis.db.erasing import erase_practice
from services.documents.model import Base, CaseAccess, Document

SPARED = ("document", "upload")
"""Tables whose rows are left to a periodic task, which deletes them with their stored files."""


def erase(session: Session, utility: str, at: datetime) -> None:
    """Erase a practice utility's rows, and soft-delete its files for a periodic task to erase."""
    mine = Document.utility == utility, Document.removed_at.is_(None)
    session.execute(update(Document).where(*mine).values(removed_at=at))
    firms = session.scalars(select(CaseAccess.firm_id).where(CaseAccess.utility == utility)).all()
    erase_practice(
        session, Base.metadata, utility, spared=SPARED, utility_id=[utility], firm_id=firms
    )
