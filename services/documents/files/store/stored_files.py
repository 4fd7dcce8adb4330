"""Queries for the object store's integrity check: referenced hashes, progress and faults."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import cast

from sqlalchemy import func, select, text
from sqlalchemy.orm import Session

from services.chassis.messages import Actor
from services.documents.contract.stored_files import FileFault, StoreFaultKind
from services.documents.model import CaseAccess, Document, StoreCheck, StoreFault
from services.documents.store.access import readable_by

MAX_LISTED = 100
_CLAIM_STEP = text(
    """
    INSERT INTO store_check (id, round, position, due_at) VALUES (1, 0, '', :until)
    ON CONFLICT (id) DO UPDATE SET due_at = excluded.due_at WHERE store_check.due_at <= :now
    RETURNING round, position
    """
)
_TO_MOVE = text(
    """
    INSERT INTO store_check (id, round, position, due_at, to_move, to_move_bytes)
    VALUES (1, 0, '', :now, :files, :bytes)
    ON CONFLICT (id) DO UPDATE
    SET to_move = excluded.to_move, to_move_bytes = excluded.to_move_bytes
    """
)
_REFERENCED_AFTER = text(
    """
    SELECT sha256, bool_or(state = 'accepted') FROM document WHERE sha256 ~>~ :after
    GROUP BY sha256 ORDER BY sha256 USING ~<~ LIMIT :limit
    """
)
"""Query for the next batch of content hashes that documents refer to.

`~>~` and `~<~` compare bytewise. The Norwegian collation would sort `aa` after `z`.
"""

_FAULTS = text("SELECT sha256, fault FROM store_fault WHERE sha256 ~>~ :after AND sha256 ~<=~ :end")


def claim_step(session: Session, now: datetime, until: datetime) -> tuple[int, str] | None:
    """Claim the integrity check's next batch until `until`, or return None if none is due.

    Returns the number of the current round of the check and its position in that round.
    """
    found = session.execute(_CLAIM_STEP, {"now": now, "until": until}).one_or_none()
    return (found.round, found.position) if found else None


def lock_check(session: Session) -> StoreCheck:
    """Lock and return the row that tracks the integrity check's progress."""
    return session.get_one(StoreCheck, 1, with_for_update=True, populate_existing=True)


def set_to_move(session: Session, now: datetime, files: int, size: int) -> None:
    """Record the number and total size of files left to migrate from the old store."""
    session.execute(_TO_MOVE, {"now": now, "files": files, "bytes": size})


def referenced_hashes_after(session: Session, after: str, limit: int) -> Mapping[str, bool]:
    """Return the next referenced hashes in order, each mapped to whether an accepted file has
    it.
    """
    return dict(session.execute(_REFERENCED_AFTER, {"after": after, "limit": limit}).all())


def is_referenced(session: Session, sha256: str) -> bool:
    """Return whether any document has this hash, including rejected and quarantined ones."""
    named = select(Document.id).where(Document.sha256 == sha256)
    return session.scalars(named.limit(1)).first() is not None


def with_content(session: Session, sha256: str) -> Sequence[Document]:
    """Return the accepted documents with this hash, across all utilities."""
    same = Document.sha256 == sha256, Document.state == "accepted"
    return session.scalars(select(Document).where(*same).order_by(Document.id)).all()


def faults(session: Session, after: str, end: str) -> Mapping[str, StoreFaultKind]:
    """Return the recorded faults for hashes greater than `after`, up to and including `end`."""
    return dict(session.execute(_FAULTS, {"after": after, "end": end}).all())


def replace_fault(
    session: Session, sha256: str, fault: StoreFaultKind | None, at: datetime
) -> StoreFaultKind | None:
    """Set or clear a hash's fault and return the previous one.

    `found_at` changes only if it differs.
    """
    known = session.get(StoreFault, sha256)
    before = known.fault if known else None
    if fault == before:
        return before
    if known is None:
        session.add(StoreFault(sha256=sha256, fault=fault, found_at=at))
    elif fault is None:
        session.delete(known)
    else:
        known.fault, known.found_at = fault, at
    return before


def count_faults(session: Session) -> Mapping[StoreFaultKind, int]:
    kinds = select(StoreFault.fault, func.count()).group_by(StoreFault.fault)
    return dict(session.execute(kinds).all())


def faulty_documents(
    session: Session, actor: Actor
) -> tuple[list[tuple[Document, FileFault, datetime]], int]:
    """Return the documents with missing or damaged files that the actor may read, newest first.

    Also returns the number of the utility's other documents with such files.
    """
    readable = readable_by(actor)
    theirs = (
        select(Document, StoreFault.fault, StoreFault.found_at)
        .join(StoreFault, StoreFault.sha256 == Document.sha256)
        .join(CaseAccess, CaseAccess.case_id == Document.case_id)
        .where(
            Document.state == "accepted",
            Document.utility == actor.utility,
            StoreFault.fault != "unclaimed",
        )
    )
    newest = StoreFault.found_at.desc(), Document.id
    shown = theirs.where(readable).order_by(*newest).limit(MAX_LISTED)
    counts = theirs.with_only_columns(func.count(), func.count().filter(readable))
    all_of_them, may_read = session.execute(counts).one()
    rows = cast(list[tuple[Document, FileFault, datetime]], session.execute(shown).all())
    return rows, all_of_them - may_read
