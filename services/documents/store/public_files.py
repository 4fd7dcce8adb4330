"""Queries for the publication and removal of a utility's public files."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import literal, or_, select, update
from sqlalchemy.orm import Session

from services.documents.contract.folders import public_folder
from services.documents.model import Document, Utility


def set_public(
    session: Session, utility: str, ids: Collection[str], since: datetime | None, revision: int
) -> None:
    """Make files public from `since`, or visible only to editors if it is None.

    An older `revision` than the stored one is ignored. Only files in the utility's public folder
    are affected.
    """
    older = or_(Document.public_revision.is_(None), Document.public_revision <= revision)
    session.execute(
        update(Document)
        .where(
            Document.case_id == public_folder(utility),
            Document.id.in_(ids),
            Document.removed_at.is_(None),
            older,
        )
        .values(public_since=since, public_revision=revision)
    )


def remove(session: Session, utility: str, ids: Collection[str], at: datetime) -> None:
    """Unpublish and soft-delete public files, for a periodic task to erase."""
    theirs = Document.case_id == public_folder(utility), Document.id.in_(ids)
    session.execute(update(Document).where(*theirs).values(removed_at=at, public_since=None))


def remove_unused(session: Session, uploaded_before: datetime, at: datetime) -> int:
    """Soft-delete public files that were never used on a page, and return the count."""
    folders = select(literal(public_folder("")) + Utility.utility_id)
    unused = (
        Document.case_id.in_(folders),
        Document.created_at < uploaded_before,
        Document.public_revision.is_(None),
        Document.removed_at.is_(None),
    )
    gone = update(Document).where(*unused).values(removed_at=at).returning(Document.id)
    return len(session.scalars(gone).all())
