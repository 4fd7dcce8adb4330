"""Read model of the files attached to cases. The documents service owns the files."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import and_, bindparam, select, text
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.errors import DocumentNotReady
from services.cases.model import CaseDocument
from services.chassis.db.planned import PLANNED
from services.chassis.db.work import Work
from services.chassis.messages import FieldError
from services.documents.contract.events import (
    DocumentEvent,
    DocumentShielded,
    DocumentUploaded,
    LetterIssued,
    ShieldingLifted,
)

RETRY_SECONDS = 1
"""Suggested retry delay when a file's upload event has not arrived yet."""

_ADD_LETTER = text(
    """
    INSERT INTO case_document (document_id, case_id, filename, kind, letter, state, published,
        shielded, shielding_revision, uploader_id, heard_at, sent_at)
    VALUES (:document_id, :case_id, :filename, :kind, :letter, 'accepted', false, false, 0, '',
        :at, :at)
    ON CONFLICT DO NOTHING RETURNING document_id
    """
)


def upsert_from_event(
    work: Work, event: DocumentEvent, state: str, **facts: str | bool | None
) -> None:
    """Store a file's state from an event.

    A late upload event never overwrites an inspection result, and a removed file stays removed.
    """
    unsent = isinstance(event, DocumentUploaded) and event.unsent
    row = insert(CaseDocument).values(
        document_id=event.document_id,
        case_id=event.case_id,
        filename=event.filename,
        kind=event.kind,
        state=state,
        uploader_id=event.uploader_id if isinstance(event, DocumentUploaded) else "",
        firm_id=event.firm_id if isinstance(event, DocumentUploaded) else None,
        heard_at=work.now,
        sent_at=None if unsent else work.now,
        **facts,
    )
    if state == "quarantined":
        work.session.execute(row.on_conflict_do_nothing())
    else:
        work.session.execute(
            row.on_conflict_do_update(
                index_elements=["document_id"],
                set_={"state": state, **facts},
                where=CaseDocument.state != "removed",
            )
        )


def is_quarantined(session: Session, document_id: str) -> bool:
    """Return whether the file is known and awaits its first inspection."""
    state = select(CaseDocument.state).where(CaseDocument.document_id == document_id)
    return session.scalar(state) == "quarantined"


def add_letter(work: Work, event: LetterIssued) -> bool:
    """Record a letter issued by the utility; return False if it is already recorded."""
    values = {**event.model_dump(), "at": work.now}
    return work.session.execute(_ADD_LETTER, values).first() is not None


def upsert_shielding(work: Work, event: DocumentShielded | ShieldingLifted) -> bool:
    """Store whether a document is hidden from firms. Return False for an outdated revision."""
    facts = {
        "shielded": isinstance(event, DocumentShielded),
        "shielding_revision": event.revision,
    }
    row = insert(CaseDocument).values(
        document_id=event.document_id,
        case_id=event.case_id,
        filename=event.filename,
        kind=event.kind,
        state="accepted",
        uploader_id="",
        heard_at=work.now,
        sent_at=work.now,
        media_type=event.media_type,
        published=False,
        **facts,
    )
    newer = row.on_conflict_do_update(
        index_elements=["document_id"],
        set_=facts,
        where=CaseDocument.shielding_revision < event.revision,
    )
    return work.session.scalar(newer.returning(CaseDocument.document_id)) is not None


_SHIELDED = (
    select(CaseDocument.document_id)
    .where(CaseDocument.case_id == bindparam("case_id"), CaseDocument.shielded)
    .execution_options(**PLANNED)
)


def list_shielded(session: Session, case_id: str) -> frozenset[str]:
    """Return the ids of the case's documents that are shielded (hidden from firms)."""
    return frozenset(session.scalars(_SHIELDED, {"case_id": case_id}))


def is_published(session: Session, document_id: str) -> bool:
    """Return whether the timeline already records that the utility published the document."""
    published = select(CaseDocument.published).where(CaseDocument.document_id == document_id)
    return bool(session.scalar(published))


def has_published(session: Session, case_id: str) -> bool:
    """Return whether the utility has added a document that the firm can open."""
    own = select(CaseDocument).filter_by(case_id=case_id, published=True, shielded=False)
    return bool(session.scalar(select(own.exists())))


def find(session: Session, case_id: str, ids: Collection[str]) -> dict[str, CaseDocument]:
    """Return the documents among `ids` that belong to the case, by id."""
    if not ids:
        return {}
    rows = session.scalars(
        select(CaseDocument).where(
            CaseDocument.case_id == case_id, CaseDocument.document_id.in_(ids)
        )
    )
    return {row.document_id: row for row in rows}


def find_anywhere(session: Session, ids: Collection[str]) -> dict[str, CaseDocument]:
    """Return documents by id, whichever case they belong to."""
    rows = select(CaseDocument).where(CaseDocument.document_id.in_(ids))
    return {row.document_id: row for row in session.scalars(rows)} if ids else {}


def mark_submitted(work: Work, case_id: str, ids: Collection[str]) -> dict[str, CaseDocument]:
    """Mark files as submitted with the locked case; files still being inspected are accepted.

    Raises DocumentNotReady for a rejected or removed file, and with `retry_after` for a file whose
    upload event may not have arrived yet.
    """
    documents = find(work.session, case_id, ids)
    for document_id in ids:
        document = documents.get(document_id)
        if document is None:
            raise DocumentNotReady(
                document_id=document_id, state="unknown", retry_after=RETRY_SECONDS
            )
        if document.state in ("rejected", "removed") or document.letter:
            is_named = document.state == "rejected" and document.reason and not document.shielded
            facts = {"filename": document.filename, "reason": document.reason} if is_named else {}
            raise DocumentNotReady(
                errors=[FieldError(field="document_ids", code="document_rejected", facts=facts)],
                document_id=document_id,
                state=document.state,
            )
        document.sent_at = document.sent_at or work.now
    return documents


def remove(work: Work, case_id: str, ids: Collection[str]) -> list[str]:
    """Mark unsubmitted files of the locked case as removed, and return their ids.

    A file whose upload event has not arrived gets a tombstone row. Only the id is retained.
    """
    rows = [
        {
            "document_id": document_id,
            "case_id": case_id,
            "filename": "",
            "kind": "",
            "state": "removed",
            "uploader_id": "",
            "heard_at": work.now,
        }
        for document_id in ids
    ]
    removed = (
        insert(CaseDocument)
        .values(rows)
        .on_conflict_do_update(
            index_elements=["document_id"],
            set_={"state": "removed", "filename": ""},
            where=and_(
                CaseDocument.case_id == case_id,
                CaseDocument.sent_at.is_(None),
                CaseDocument.state != "removed",
            ),
        )
        .returning(CaseDocument.document_id)
    )
    return list(work.session.scalars(removed)) if rows else []


def list_unsent(session: Session, case_id: str, before: datetime | None = None) -> Sequence[str]:
    """Return the ids of the case's unsubmitted files, optionally those uploaded by `before`."""
    unsent = select(CaseDocument.document_id).where(
        CaseDocument.case_id == case_id,
        CaseDocument.sent_at.is_(None),
        CaseDocument.state != "removed",
    )
    if before is not None:
        unsent = unsent.where(CaseDocument.heard_at <= before)
    return session.scalars(unsent).all()


def list_removed(session: Session, case_id: str) -> frozenset[str]:
    """Return the ids of the case's removed files."""
    return frozenset(
        session.scalars(
            select(CaseDocument.document_id).where(
                CaseDocument.case_id == case_id, CaseDocument.state == "removed"
            )
        )
    )
