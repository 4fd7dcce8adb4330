"""The user manual: chapters by version, and questions without an answer."""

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
MOST_QUESTIONS = 300
"""Of one utility. Strangers ask too, and must not be able to fill the database."""


def newest(session: Session, utility: str) -> Sequence[ManualChapter]:
    """The version of each chapter that counts, without those that were dropped."""
    versions = (
        select(ManualChapter)
        .where(ManualChapter.utility == utility)
        .ext(distinct_on(ManualChapter.slug))
        .order_by(ManualChapter.slug, ManualChapter.version.desc())
    )
    return [each for each in session.scalars(versions) if not each.dropped]


def versions(session: Session, utility: str, slug: str) -> Sequence[ManualChapter]:
    """All of a chapter, newest first."""
    of_chapter = (ManualChapter.utility == utility, ManualChapter.slug == slug)
    return session.scalars(
        select(ManualChapter).where(*of_chapter).order_by(ManualChapter.version.desc())
    ).all()


def lock_newest(session: Session, utility: str, slug: str) -> ManualChapter | None:
    """The last version, dropped or not; whoever else would write the next one waits."""
    key = func.hashtextextended(f"manual {utility} {slug}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))
    return next(iter(versions(session, utility, slug)), None)


def lock_public_since(session: Session, utility: str, slug: str) -> datetime:
    """Since when anybody may read the utility's chapter. Raises ManualChapterNotFound."""
    chapter = lock_newest(session, utility, slug)
    if chapter is None or chapter.dropped:
        raise ManualChapterNotFound
    return chapter.written_at


def note_question(
    session: Session, utility: str, portal: ManualPortal, words: str, at: datetime
) -> None:
    """Once more; the oldest give way when there are too many."""
    own = ManualQuestion.utility == utility
    first = {"utility": utility, "portal": portal, "words": words, "times": 1, "asked_at": at}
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
        .limit(MOST_QUESTIONS)
    )
    session.execute(delete(ManualQuestion).where(own, tuple_(*names).not_in(kept)))


def questions(session: Session, utility: str) -> Sequence[ManualQuestion]:
    """Those most often asked first."""
    return session.scalars(
        select(ManualQuestion)
        .where(ManualQuestion.utility == utility)
        .order_by(ManualQuestion.times.desc(), ManualQuestion.asked_at.desc())
    ).all()


def settle_question(session: Session, utility: str, portal: ManualPortal, words: str) -> None:
    """Off the list; nothing when it is off already."""
    asked = (
        ManualQuestion.utility == utility,
        ManualQuestion.portal == portal,
        ManualQuestion.words == words,
    )
    session.execute(delete(ManualQuestion).where(*asked))
