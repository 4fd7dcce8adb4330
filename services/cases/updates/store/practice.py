"""Deletion of the data of a practice utility (one user's training environment)."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.model import Case, CaseMessage
from services.cases.model.base import Base
from services.chassis.db.erasing import erase_practice

SPARED = ("case_type_version", "disposed_case")
"""Tables that are not erased: their rows are permanent, and a practice utility has none.
"""


def erase(session: Session, utility: str) -> None:
    """Delete a practice utility's cases, their related rows and its configuration."""
    cases = session.scalars(select(Case.id).where(Case.utility == utility)).all()
    messages = session.scalars(select(CaseMessage.id).where(CaseMessage.utility == utility)).all()
    erase_practice(
        session, Base.metadata, utility, spared=SPARED, case_id=cases, message_id=messages
    )
