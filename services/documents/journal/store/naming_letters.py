"""Queries for letters that would reveal a shielded document by mentioning its file name."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Row, exists, func, or_, select
from sqlalchemy.orm import Session

from services.documents.contract.types import Shield, ShieldScope
from services.documents.domain.shielding import names_file
from services.documents.model import Document, LetterJob, RecordSheet, Shielding
from services.documents.store.access import shown_to_firms


def list_mentioning(session: Session, document: Document, scope: ShieldScope) -> list[Document]:
    """List the letters visible to firms that mention the document's file name.

    The list is empty if another file with the same name is visible within the scope.
    """
    others = _names(session, document.case_id, Document.id != document.id, _shown(scope))
    if document.filename in others:
        return []
    return [
        letter
        for letter, content in _letters(session, document.case_id, shown_to_firms())
        if names_file(content, document.filename)
    ]


def list_dependent(session: Session, case_id: str) -> list[Document]:
    """List the letters whose shielding, or its scope, is due to a file that they mention."""
    dependent = _shielded(or_(Shielding.along, Shielding.widened))
    return [letter for letter, _ in _letters(session, case_id, dependent)]


def find_cause(session: Session, letter: Document, now: datetime) -> Shield | None:
    """Return the terms of the widest unexpired shielding of a file that the letter mentions."""
    files = session.execute(
        select(Document.filename, Shielding)
        .join(Shielding, Shielding.document_id == Document.id)
        .where(
            Document.case_id == letter.case_id,
            Document.id != letter.id,
            Shielding.lifted_at.is_(None),
            ~Shielding.along,
            or_(Shielding.ends_at.is_(None), Shielding.ends_at > now),
        )
        .order_by(Shielding.shielded_at)
    ).all()
    if not files:
        return None
    contents = [each for _, each in _letters(session, letter.case_id, Document.id == letter.id)]
    named = [(name, shielding) for name, shielding in files if names_file(contents, name)]
    scopes: tuple[ShieldScope, ...] = ("party", "public")
    for scope in scopes:
        shown = _names(session, letter.case_id, _shown(scope))
        for name, shielding in named:
            if name not in shown and scope in {shielding.scope, "public"}:
                return shielding.terms(scope=scope)
    return None


def _shown(scope: ShieldScope) -> ColumnElement[bool]:
    """Filter to the documents that firms (`party`) or the public may see."""
    return shown_to_firms() if scope == "party" else shown_to_firms() & ~_shielded()


def _letters(
    session: Session, case_id: str, which: ColumnElement[bool]
) -> list[Row[Document, dict[str, Any]]]:
    """Return the case's matching letters and generated entries, each with its content."""
    content = func.coalesce(LetterJob.content, RecordSheet.sheet)
    query = (
        select(Document, content)
        .outerjoin(LetterJob, LetterJob.document_id == Document.id)
        .outerjoin(RecordSheet, RecordSheet.document_id == Document.id)
        .where(Document.case_id == case_id, content.is_not(None), which)
        .order_by(Document.created_at, Document.id)
    )
    return list(session.execute(query))


def _names(session: Session, case_id: str, *which: ColumnElement[bool]) -> set[str]:
    query = select(Document.filename).where(Document.case_id == case_id, *which)
    return set(session.scalars(query))


def _shielded(*how: ColumnElement[bool]) -> ColumnElement[bool]:
    holds = Shielding.document_id == Document.id, Shielding.lifted_at.is_(None)
    return exists().where(*holds, *how)
