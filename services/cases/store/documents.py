"""Read model of the files attached to cases; the files are documents' own."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import and_, select, text
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.errors import DocumentNotReady
from services.cases.model import CaseDocument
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
"""A file's event may still be on its way; the caller tries again."""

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
    """A verdict is never overwritten by the upload before it, and what was removed stays so."""
    unsent = isinstance(event, DocumentUploaded) and event.unsent
    row = insert(CaseDocument).values(
        document_id=event.document_id,
        case_id=event.case_id,
        filename=event.filename,
        kind=event.kind,
        state=state,
        uploader_id=event.uploader_id if isinstance(event, DocumentUploaded) else "",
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


def add_letter(work: Work, event: LetterIssued) -> bool:
    """A letter of the utility; False when it is known already."""
    values = {**event.model_dump(), "at": work.now}
    return work.session.execute(_ADD_LETTER, values).first() is not None


def upsert_shielding(work: Work, event: DocumentShielded | ShieldingLifted) -> None:
    """Whether firms see it, as of the newest change."""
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
    work.session.execute(
        row.on_conflict_do_update(
            index_elements=["document_id"],
            set_=facts,
            where=CaseDocument.shielding_revision < event.revision,
        )
    )


def list_shielded(session: Session, case_id: str) -> frozenset[str]:
    """Ids of the case's documents that no firm sees now."""
    return frozenset(
        session.scalars(
            select(CaseDocument.document_id).where(
                CaseDocument.case_id == case_id, CaseDocument.shielded
            )
        )
    )


def is_published(session: Session, document_id: str) -> bool:
    """True when the timeline says already that the utility put it on the case."""
    published = select(CaseDocument.published).where(CaseDocument.document_id == document_id)
    return bool(session.scalar(published))


def find(session: Session, case_id: str, ids: Collection[str]) -> dict[str, CaseDocument]:
    """Those of the ids that are this case's."""
    if not ids:
        return {}
    rows = session.scalars(
        select(CaseDocument).where(
            CaseDocument.case_id == case_id, CaseDocument.document_id.in_(ids)
        )
    )
    return {row.document_id: row for row in rows}


def mark_submitted(work: Work, case_id: str, ids: Collection[str]) -> dict[str, CaseDocument]:
    """Those files of the locked case belong to it from now on; being inspected is good enough.

    Raises DocumentNotReady for one that was rejected or removed, with `retry_after` for one whose
    event may still be on its way.
    """
    documents = find(work.session, case_id, ids)
    for document_id in ids:
        document = documents.get(document_id)
        if document is None:
            raise DocumentNotReady(
                document_id=document_id, state="unknown", retry_after=RETRY_SECONDS
            )
        if document.state in ("rejected", "removed") or document.letter:
            raise DocumentNotReady(
                errors=[FieldError(field="document_ids", code="document_rejected")],
                document_id=document_id,
                state=document.state,
            )
        document.sent_at = document.sent_at or work.now
    return documents


def remove(work: Work, case_id: str, ids: Collection[str]) -> list[str]:
    """Files of the locked case are gone, except those that were sent; returns which.

    One nobody has told of yet is gone when its event comes. Of each only the id is left.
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
    """Ids of the case's files that nobody has sent; with `before`, of those chosen by then."""
    unsent = select(CaseDocument.document_id).where(
        CaseDocument.case_id == case_id,
        CaseDocument.sent_at.is_(None),
        CaseDocument.state != "removed",
    )
    if before is not None:
        unsent = unsent.where(CaseDocument.heard_at <= before)
    return session.scalars(unsent).all()


def list_removed(session: Session, case_id: str) -> frozenset[str]:
    """Ids of the case's files that were removed."""
    return frozenset(
        session.scalars(
            select(CaseDocument.document_id).where(
                CaseDocument.case_id == case_id, CaseDocument.state == "removed"
            )
        )
    )
