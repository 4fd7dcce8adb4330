"""Cache of the latest virus scan result for each content hash.

Each inspector's scanner updates its signatures at its own time. A result is therefore replaced only
by one from a higher signature version.
"""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import (
    ColumnElement,
    Integer,
    SQLColumnExpression,
    and_,
    cast,
    delete,
    exists,
    func,
    or_,
    select,
)
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.documents.inspection.virus_scanner import Verdict
from services.documents.model import Document, VirusCheck
from services.documents.store.documents import is_accepted, is_withdrawn

UNUSED_RETENTION = timedelta(days=1)
"""Retention of scan results that no accepted document refers to.

It covers files about to be accepted, and avoids rescanning a rejected file that is uploaded
repeatedly.
"""


def find(session: Session, sha256: str, signatures: str) -> Verdict | None:
    """Return the cached verdict for a hash, or None unless these or newer signatures gave it."""
    current = select(VirusCheck).where(VirusCheck.sha256 == sha256, ~_is_older_than(signatures))
    known = session.scalar(current)
    return Verdict(known.reason, known.finding) if known else None


def save(session: Session, sha256: str, signatures: str, verdict: Verdict, at: datetime) -> None:
    """Store a scan verdict, unless the hash has one from these or newer signatures."""
    fields = {"signatures": signatures, "checked_at": at, **verdict._asdict()}
    row = insert(VirusCheck).values(sha256=sha256, **fields)
    outdated = _is_older_than(signatures)
    session.execute(
        row.on_conflict_do_update(index_elements=["sha256"], set_=fields, where=outdated)
    )


def find_next(session: Session, signatures: str, after: str) -> str | None:
    """Return the next hash after `after` that is due for a rescan.

    A hash is due if its file was accepted and last scanned with older signatures, or if it is known
    to be infected but its document has not been withdrawn yet.
    """
    is_due = or_(
        and_(_is_older_than(signatures), _was_accepted()),
        and_(VirusCheck.reason == "infected", _has_document(is_accepted())),
    )
    return session.scalars(
        select(VirusCheck.sha256)
        .where(VirusCheck.sha256 > after, is_due)
        .order_by(VirusCheck.sha256)
        .limit(1)
    ).one_or_none()


def delete_unused(session: Session, now: datetime) -> int:
    """Delete old scan results that no document refers to, and return the count."""
    old = VirusCheck.checked_at < now - UNUSED_RETENTION
    deleted = delete(VirusCheck).where(old, ~_was_accepted()).returning(VirusCheck.sha256)
    return len(session.scalars(deleted).all())


def _is_older_than(signatures: str) -> ColumnElement[bool]:
    return _version(VirusCheck.signatures) < _version(signatures)


def _version(signatures: SQLColumnExpression[str] | str) -> ColumnElement[int]:
    """Extract 27500 from `ClamAV 1.4.6/27500/Sat Dec 26 09:00:00 2026`; -1 if it has no number."""
    return func.coalesce(cast(func.substring(signatures, "/([0-9]{1,9})/"), Integer), -1)


def _was_accepted() -> ColumnElement[bool]:
    return or_(_has_document(is_accepted()), _has_document(is_withdrawn()))


def _has_document(which: ColumnElement[bool]) -> ColumnElement[bool]:
    return exists().where(Document.sha256 == VirusCheck.sha256, which)
