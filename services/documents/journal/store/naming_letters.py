"""Queries for letters that would reveal a shielded document by mentioning its file name."""

from __future__ import annotations

from typing import Any

from sqlalchemy import ColumnElement, Row, exists, func, select
from sqlalchemy.orm import Session

from services.documents.domain.shielding import names_file
from services.documents.model import Document, LetterJob, RecordSheet, Shielding
from services.documents.store.access import shown_to_firms


def list_mentioning(session: Session, document: Document) -> list[Document]:
    """List the letters visible to firms that mention the document's file name.

    The list is empty if firms can see another file with the same name.
    """
    others = _names(session, document.case_id, Document.id != document.id, shown_to_firms())
    if document.filename in others:
        return []
    return [
        letter
        for letter, content in _letters(session, document.case_id, shown_to_firms())
        if names_file(content, document.filename)
    ]


def list_safe_to_show(session: Session, case_id: str) -> list[Document]:
    """List the letters hidden along with a document that no longer mention any hidden file."""
    kept = _names(session, case_id, Document.upload_id.is_not(None), _shielded())
    secret = kept - _names(session, case_id, shown_to_firms())
    return [
        letter
        for letter, content in _letters(session, case_id, _shielded(Shielding.along.is_(True)))
        if not any(names_file(content, filename) for filename in secret)
    ]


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
