"""Queries for problem reports."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, and_, delete, func, or_, select, tuple_, update
from sqlalchemy.orm import Session

from services.notify.contract.types.issues import WhichIssues
from services.notify.problem_reports.model import Issue

_IS_OPEN = Issue.state.in_(("new", "known"))
_BY_AGE = tuple_(Issue.reported_at, Issue.reference)


def get(session: Session, utility: str, reference: str, *, lock: bool = False) -> Issue | None:
    """Return one of the utility's problem reports, or None. With `lock`, lock its row."""
    found = select(Issue).where(Issue.reference == reference, Issue.utility == utility)
    return session.scalars(found.with_for_update() if lock else found).one_or_none()


def parts_of(session: Session, reference: str) -> Sequence[Issue]:
    """Return the duplicates merged into a report, oldest first."""
    parts = select(Issue).where(Issue.part_of == reference)
    return session.scalars(parts.order_by(Issue.reported_at, Issue.reference)).all()


def count_parts(session: Session, references: Collection[str]) -> Mapping[str, int]:
    """Return the number of duplicates merged into each report."""
    counted = select(Issue.part_of, func.count()).where(Issue.part_of.in_(references))
    rows = session.execute(counted.group_by(Issue.part_of))
    return Counter({reference: count for reference, count in rows if reference})


def list_page(
    session: Session, utility: str, *, which: WhichIssues, cursor: str, limit: int
) -> Sequence[Issue]:
    """List unmerged reports, newest first. `cursor` is the last reference on the previous page."""
    wanted: dict[WhichIssues, ColumnElement[bool]] = {"open": _IS_OPEN, "settled": ~_IS_OPEN}
    query = select(Issue).where(Issue.utility == utility, Issue.part_of.is_(None), wanted[which])
    if last := get(session, utility, cursor):
        query = query.where((last.reported_at, last.reference) > _BY_AGE)
    newest_first = (Issue.reported_at.desc(), Issue.reference.desc())
    return session.scalars(query.order_by(*newest_first).limit(limit)).all()


def list_known(session: Session, utility: str, mended_after: datetime) -> Sequence[Issue]:
    """Return the published issues that are open or recently fixed, newest first."""
    lately = and_(Issue.state == "mended", Issue.changed_at > mended_after)
    published = select(Issue).where(
        Issue.utility == utility,
        Issue.part_of.is_(None),
        Issue.published_at.is_not(None),
        or_(Issue.state == "known", lately),
    )
    return session.scalars(published.order_by(Issue.published_at.desc())).all()


def delete_closed(session: Session, before: datetime, limit: int) -> Sequence[tuple[str, str]]:
    """Delete reports closed before `before`, with their duplicates; return (reference, utility)
    pairs.
    """
    old = select(Issue.reference).where(
        ~_IS_OPEN, Issue.changed_at < before, Issue.part_of.is_(None)
    )
    references = session.scalars(old.limit(limit).with_for_update(skip_locked=True)).all()
    theirs = or_(Issue.reference.in_(references), Issue.part_of.in_(references))
    gone = session.execute(delete(Issue).where(theirs).returning(Issue.reference, Issue.utility))
    return [(reference, utility) for reference, utility in gone]


def anonymise_reporter(session: Session, person_id: str, email: str) -> None:
    """Anonymise a person's problem reports, retaining their text."""
    theirs = Issue.person_id == person_id
    if email:
        theirs = or_(theirs, func.lower(Issue.email) == email.lower())
    anonymous = {"person_id": "", "reporter": "", "email": ""}
    session.execute(update(Issue).where(theirs).values(anonymous))
