"""Queries for manual chapter versions and for searches that found nothing."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import delete, func, select, tuple_
from sqlalchemy.dialects.postgresql import distinct_on, insert
from sqlalchemy.orm import Session

from services.notify.contract.errors import ManualChapterNotFound
from services.notify.contract.types.manual import ManualPortal
from services.notify.manual.model import ManualChapter, ManualQuestion

QUESTIONS_KEPT = timedelta(days=180)
MAX_QUESTIONS = 300
"""The stored searches per utility, capped so that anonymous clients cannot fill the database."""


def newest(session: Session, utility: str) -> Sequence[ManualChapter]:
    """Return the current version of each chapter, excluding dropped chapters."""
    versions = (
        select(ManualChapter)
        .where(ManualChapter.utility == utility)
        .ext(distinct_on(ManualChapter.slug))
        .order_by(ManualChapter.slug, ManualChapter.version.desc())
    )
    return [each for each in session.scalars(versions) if not each.dropped]


def versions(session: Session, utility: str, slug: str) -> Sequence[ManualChapter]:
    """Return all versions of a chapter, newest first."""
    of_chapter = (ManualChapter.utility == utility, ManualChapter.slug == slug)
    return session.scalars(
        select(ManualChapter).where(*of_chapter).order_by(ManualChapter.version.desc())
    ).all()


def lock_newest(session: Session, utility: str, slug: str) -> ManualChapter | None:
    """Take the chapter's advisory lock and return its latest version, even if dropped."""
    key = func.hashtextextended(f"manual {utility} {slug}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))
    return next(iter(versions(session, utility, slug)), None)


def lock_public_since(session: Session, utility: str, slug: str) -> datetime:
    """Lock a chapter and return when it became public. Raises ManualChapterNotFound."""
    chapter = lock_newest(session, utility, slug)
    if chapter is None or chapter.dropped:
        raise ManualChapterNotFound
    return chapter.written_at


def note_question(
    session: Session, utility: str, portal: ManualPortal, text: str, at: datetime
) -> None:
    """Increment a search's count, and delete expired searches and the oldest beyond the cap."""
    own = ManualQuestion.utility == utility
    first = {"utility": utility, "portal": portal, "words": text, "times": 1, "asked_at": at}
    session.execute(
        insert(ManualQuestion)
        .values(first)
        .on_conflict_do_update(
            index_elements=["utility", "portal", "words"],
            set_={"times": ManualQuestion.times + 1, "asked_at": at},
        )
    )
    names = (ManualQuestion.portal, ManualQuestion.words)
    kept = (
        select(*names)
        .where(own, ManualQuestion.asked_at > at - QUESTIONS_KEPT)
        .order_by(ManualQuestion.asked_at.desc())
        .limit(MAX_QUESTIONS)
    )
    session.execute(delete(ManualQuestion).where(own, tuple_(*names).not_in(kept)))


def questions(session: Session, utility: str) -> Sequence[ManualQuestion]:
    """Return the utility's unanswered searches, most frequent first."""
    return session.scalars(
        select(ManualQuestion)
        .where(ManualQuestion.utility == utility)
        .order_by(ManualQuestion.times.desc(), ManualQuestion.asked_at.desc())
    ).all()


def settle_question(session: Session, utility: str, portal: ManualPortal, text: str) -> None:
    """Delete a search from the list, if it is there."""
    requested = (
        ManualQuestion.utility == utility,
        ManualQuestion.portal == portal,
        ManualQuestion.words == text,
    )
    session.execute(delete(ManualQuestion).where(*requested))
