"""Queries for public notices. Most return each notice with whether it is in effect."""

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
"""The sort time of a notice: its publication, or a draft's creation."""


def lock(session: Session, utility: str, notice_id: str) -> PublicNotice | None:
    """Lock and return one of the utility's notices, or None."""
    found = session.get(PublicNotice, notice_id, with_for_update=True)
    return found if found is not None and found.utility == utility else None


def get(session: Session, utility: str, notice_id: str, at: datetime) -> Found | None:
    """Return a notice and whether it is in effect, or None."""
    found = select(PublicNotice, _holds(at)).where(
        PublicNotice.utility == utility, PublicNotice.notice_id == notice_id
    )
    row = session.execute(found).one_or_none()
    return (row[0], row[1]) if row else None


def published_of(session: Session, utility: str, matter: str, at: datetime) -> list[Found]:
    """Return the published notices about one disruption, newest first."""
    found = select(PublicNotice, _holds(at)).where(
        PublicNotice.utility == utility, PublicNotice.matter == matter, _IS_PUBLIC
    )
    newest = PublicNotice.published_at.desc(), PublicNotice.notice_id.desc()
    return [(row[0], row[1]) for row in session.execute(found.order_by(*newest))]


def list_page(
    session: Session, utility: str, *, which: WhichNotices, at: datetime, cursor: str, limit: int
) -> list[Found]:
    """List notices, newest first. `cursor` is the id of the last notice on the previous page."""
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
    """Return the incidents' drafts and latest notice about each disruption, newest first."""
    found = select(PublicNotice, _holds(at)).where(
        PublicNotice.incident.in_(references), or_(~_IS_PUBLIC, _IS_LATEST)
    )
    newest = found.order_by(PublicNotice.notice_id.desc())
    return [(row[0], row[1]) for row in session.execute(newest)]


def unreleased(session: Session, kinds: Collection[str], before: datetime) -> list[PublicNotice]:
    """Lock and return the drafts of these kinds that were last edited before `before`."""
    waiting = select(PublicNotice).where(
        ~_IS_PUBLIC, PublicNotice.kind.in_(kinds), PublicNotice.written_at < before
    )
    return list(session.scalars(waiting.with_for_update(skip_locked=True)))


def _holds(at: datetime) -> ColumnElement[bool]:
    """Return the SQL condition for notices that are in effect at `at`."""
    until = PublicNotice.shown_until
    return and_(_IS_LATEST, or_(until.is_(None), until > at))


def current_id(session: Session, matter: str | None) -> str | None:
    """Return the id of a disruption's latest published notice, or else of its first draft."""
    is_current = or_(_IS_LATEST, and_(~_IS_PUBLIC, PublicNotice.follows.is_(None)))
    found = select(PublicNotice.notice_id).where(PublicNotice.matter == matter, is_current)
    return session.scalar(found) if matter else None


def holding(session: Session, utility: str, at: datetime) -> Sequence[PublicNotice]:
    """Return the utility's notices that are in effect."""
    found = select(PublicNotice).where(PublicNotice.utility == utility, _holds(at))
    return session.scalars(found.order_by(PublicNotice.notice_id)).all()


def draft_after(session: Session, notice_id: str) -> PublicNotice | None:
    """Lock and return the newest draft that corrects a notice."""
    found = select(PublicNotice).where(~_IS_PUBLIC).filter_by(follows=notice_id, correction=True)
    return session.scalar(found.order_by(PublicNotice.notice_id.desc()).limit(1).with_for_update())
