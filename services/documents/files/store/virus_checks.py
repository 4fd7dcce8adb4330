"""What the virus scanner said of each content last, whoever sent it and however often."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, and_, delete, exists, or_, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.documents.domain.virus_answers import Verdict
from services.documents.model import Document, VirusCheck
from services.documents.store.documents import is_accepted, is_withdrawn

REMEMBERED = timedelta(days=1)
"""A content that no document has: the inspector may be about to accept it, and whoever sends a
refused file again and again has it looked at once."""


def find(session: Session, sha256: str, signatures: str) -> Verdict | None:
    """What these signatures said of it; None when it was not looked at with them."""
    known = session.get(VirusCheck, sha256)
    if known is None or known.signatures != signatures:
        return None
    return Verdict(known.reason, known.finding)


def keep(session: Session, sha256: str, signatures: str, verdict: Verdict, at: datetime) -> None:
    """In place of what was said before."""
    said = {"signatures": signatures, "checked_at": at, **verdict._asdict()}
    row = insert(VirusCheck).values(sha256=sha256, **said)
    session.execute(row.on_conflict_do_update(index_elements=["sha256"], set_=said))


def find_next(session: Session, signatures: str, after: str) -> str | None:
    """The next content of a file that was accepted, in the order of their hashes, that others than
    these signatures judged; or that holds a virus, found when nobody could be told of it.
    """
    is_due = or_(
        and_(VirusCheck.signatures != signatures, _was_accepted()),
        and_(VirusCheck.reason == "infected", _is_in(is_accepted())),
    )
    return session.scalars(
        select(VirusCheck.sha256)
        .where(VirusCheck.sha256 > after, is_due)
        .order_by(VirusCheck.sha256)
        .limit(1)
    ).one_or_none()


def forget_unused(session: Session, now: datetime) -> int:
    """What no document has any more, or never had; returns how many."""
    old = VirusCheck.checked_at < now - REMEMBERED
    forgotten = delete(VirusCheck).where(old, ~_was_accepted()).returning(VirusCheck.sha256)
    return len(session.scalars(forgotten).all())


def _was_accepted() -> ColumnElement[bool]:
    return or_(_is_in(is_accepted()), _is_in(is_withdrawn()))


def _is_in(which: ColumnElement[bool]) -> ColumnElement[bool]:
    return exists().where(Document.sha256 == VirusCheck.sha256, which)
