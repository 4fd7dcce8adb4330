"""Queries for the letters that staff post."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from sqlalchemy import Row, Select, func, select, update
from sqlalchemy.orm import Session, load_only

from services.documents.contract.errors import DocumentNotFound
from services.documents.contract.posting import WaitingDocuments
from services.documents.contract.types import Posting
from services.documents.model import AccessRequest, CaseAccess, Document

_WITH_CASE = select(Document, CaseAccess).join(CaseAccess, CaseAccess.case_id == Document.case_id)


def list_letters(
    session: Session, utility: str, posting: Posting, case_id: str, limit: int
) -> Sequence[Row[Document, CaseAccess, int]]:
    """List letters with their cases and their total. A replaced letter no longer waits."""
    found = _WITH_CASE.add_columns(func.count().over()).where(
        Document.utility == utility, Document.posting == posting, Document.state != "rejected"
    )
    if case_id:
        found = found.where(Document.case_id == case_id)
    if posting == "waiting":
        found = found.where(Document.replaced_by.is_(None)).order_by(Document.created_at)
    else:
        found = found.order_by(Document.created_at.desc())
    return session.execute(found.limit(limit)).all()


def list_generated(session: Session, case_ids: Collection[str]) -> Sequence[Document]:
    """List the cases' letters and generated entries, with only their kind and time loaded."""
    kind = Document.letter, Document.subject
    found = select(Document).where(Document.case_id.in_(case_ids), func.coalesce(*kind) != "")
    return session.scalars(
        found.options(load_only(Document.case_id, Document.created_at, *kind))
    ).all()


def select_unposted(utility: str) -> Select[str]:
    waiting = select(Document.id).filter_by(utility=utility, posting="waiting", replaced_by=None)
    return waiting.where(Document.state != "rejected")


def select_unanswered(utility: str) -> Select[str]:
    return select(AccessRequest.id).filter_by(utility=utility, answered_at=None)


def count_waiting(session: Session, utility: str) -> WaitingDocuments:
    lists = select_unposted(utility).subquery(), select_unanswered(utility).subquery()
    counting = (select(func.count()).select_from(rows).scalar_subquery() for rows in lists)
    counts = session.execute(select(*counting)).one()
    return WaitingDocuments(letters_to_post=counts[0], access_requests=counts[1])


def lock_letters(
    session: Session, utility: str, ids: Collection[str]
) -> Sequence[Row[Document, CaseAccess]]:
    """Lock letters, in the order of their cases and journals. Raises DocumentNotFound."""
    found = session.execute(
        _WITH_CASE.where(
            Document.id.in_(ids), Document.utility == utility, Document.posting.is_not(None)
        )
        .order_by(CaseAccess.number, Document.journal_number)
        .with_for_update(of=Document)
    ).all()
    if len(found) != len(set(ids)):
        raise DocumentNotFound
    return found


def drop_waiting(session: Session, case_id: str) -> None:
    """Mark the case's waiting letters as not needed."""
    waiting = update(Document).filter_by(case_id=case_id, posting="waiting")
    session.execute(waiting.values(posting="not_needed"))


def follow_correspondent(session: Session, file: Document) -> None:
    """Set whether a file that staff have added concerns a private person, and is posted to them."""
    if file.journal_type not in ("I", "U"):
        return
    case = session.get_one(CaseAccess, file.case_id)
    file.private_party |= case.may_reveal_person(file.correspondent)
    if file.journal_type == "U" and file.posting in (None, "waiting"):
        file.posting = "waiting" if case.is_person(file.correspondent) else None
