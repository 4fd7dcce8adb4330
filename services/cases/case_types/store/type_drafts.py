"""Queries for the form editor's drafts of case types."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import func, select, union
from sqlalchemy.orm import Session

from services.cases.model import CaseTypeDraft, CaseTypeVersion


def lock(session: Session, utility: str) -> None:
    """Serialise changes to the utility's drafts, including their creation, until commit."""
    session.execute(select(func.pg_advisory_xact_lock(func.hashtext(f"type_drafts:{utility}"))))


def find(session: Session, utility: str, code: str) -> CaseTypeDraft | None:
    """Return the utility's stored draft of a case type, if any."""
    return session.get(CaseTypeDraft, (utility, code))


def list_all(session: Session, utility: str) -> Sequence[CaseTypeDraft]:
    """Return the utility's drafts, most recently saved first."""
    query = select(CaseTypeDraft).filter_by(utility=utility)
    return session.scalars(query.order_by(CaseTypeDraft.saved_at.desc())).all()


def used_codes(session: Session, utility: str) -> set[str]:
    """Return the codes of the built-in types and of the utility's own types and drafts."""
    published = select(CaseTypeVersion.code).where(CaseTypeVersion.utility.in_(["", utility]))
    drafted = select(CaseTypeDraft.code).filter_by(utility=utility)
    return set(session.scalars(union(published, drafted)))
