"""Public notices, each with whether it holds now."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, and_, func, literal, or_, select, tuple_
from sqlalchemy.orm import Session

from services.notify.contract.types.public_notices import WhichNotices
from services.notify.public_notices.model import PublicNotice

Found = tuple[PublicNotice, bool]
_IS_PUBLIC = PublicNotice.published_at.is_not(None)
_IS_LATEST = and_(_IS_PUBLIC, PublicNotice.followed_at.is_(None))
_AGE = func.coalesce(PublicNotice.published_at, PublicNotice.created_at)
"""Drafts by when they were written."""


def lock(session: Session, utility: str, notice_id: str) -> PublicNotice | None:
    """One notice, locked to be changed."""
    found = session.get(PublicNotice, notice_id, with_for_update=True)
    return found if found is not None and found.utility == utility else None


def get(session: Session, utility: str, notice_id: str, at: datetime) -> Found | None:
    """One notice."""
    found = select(PublicNotice, _holds(at)).where(
        PublicNotice.utility == utility, PublicNotice.notice_id == notice_id
    )
    row = session.execute(found).one_or_none()
    return (row[0], row[1]) if row else None


def published_of(session: Session, utility: str, matter: str, at: datetime) -> list[Found]:
    """All that was published of a matter, newest first."""
    found = select(PublicNotice, _holds(at)).where(
        PublicNotice.utility == utility, PublicNotice.matter == matter, _IS_PUBLIC
    )
    newest = PublicNotice.published_at.desc(), PublicNotice.notice_id.desc()
    return [(row[0], row[1]) for row in session.execute(found.order_by(*newest))]


def list_page(
    session: Session, utility: str, *, which: WhichNotices, at: datetime, cursor: str, limit: int
) -> list[Found]:
    """Newest first; `cursor` is the last notice of the page before."""
    chosen: Mapping[WhichNotices, ColumnElement[bool]] = {
        "holding": _holds(at),
        "latest": _IS_LATEST,
        "published": _IS_PUBLIC,
        "drafts": ~_IS_PUBLIC,
    }
    query = select(PublicNotice, _holds(at)).where(PublicNotice.utility == utility, chosen[which])
    if last := session.get(PublicNotice, cursor):
        before = literal(last.published_at or last.created_at), literal(last.notice_id)
        query = query.where(tuple_(_AGE, PublicNotice.notice_id) < tuple_(*before))
    newest = _AGE.desc(), PublicNotice.notice_id.desc()
    return [(row[0], row[1]) for row in session.execute(query.order_by(*newest).limit(limit))]


def about_incidents(session: Session, references: Sequence[str], at: datetime) -> list[Found]:
    """What was told last of each matter of one of them, and drafts; newest first."""
    found = select(PublicNotice, _holds(at)).where(
        PublicNotice.incident.in_(references), or_(~_IS_PUBLIC, _IS_LATEST)
    )
    newest = found.order_by(PublicNotice.notice_id.desc())
    return [(row[0], row[1]) for row in session.execute(newest)]


def unreleased(session: Session, kinds: Collection[str], before: datetime) -> list[PublicNotice]:
    """Drafts of those kinds that have waited since then, locked."""
    waiting = select(PublicNotice).where(
        ~_IS_PUBLIC, PublicNotice.kind.in_(kinds), PublicNotice.written_at < before
    )
    return list(session.scalars(waiting.with_for_update(skip_locked=True)))


def areas_to_boil(session: Session, utility: str, at: datetime) -> list[str]:
    """Where a boil-water notice holds, oldest first."""
    holding = PublicNotice.kind == "boil_water", PublicNotice.utility == utility, _holds(at)
    return list(
        session.scalars(
            select(PublicNotice.area).where(*holding).order_by(PublicNotice.published_at)
        )
    )


def _holds(at: datetime) -> ColumnElement[bool]:
    """The one rule for what is true now."""
    until = PublicNotice.shown_until
    return and_(_IS_LATEST, or_(until.is_(None), until > at))
