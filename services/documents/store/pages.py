"""Queries for cached page previews."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from sqlalchemy import delete, func, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.objects import content_key
from services.documents.contract.pages import PageSize
from services.documents.model import Document, PagePicture

CachedVariant = PageSize | Literal["pdf"]
PDF: tuple[int, CachedVariant] = (0, "pdf")
"""The pseudo page number and size under which a file's converted PDF is cached."""
MAX_PRERENDER_AGE = timedelta(days=30)
"""The age beyond which files are rendered only on request, not in the background."""


def page_key(sha256: str, page: int, size: CachedVariant) -> str:
    """Return the object store key of a page preview."""
    return f"pages/{content_key(sha256)}/{page}-{size}"


def find(session: Session, sha256: str, page: int, size: CachedVariant) -> PagePicture | None:
    """Return a cached page preview, or None if it is missing or must be re-rendered."""
    found = session.get(PagePicture, (sha256, page, size), populate_existing=True)
    return found if found and found.is_blank is not None else None


def save(session: Session, *, is_blank: bool = False, **values: Any) -> None:
    """Record a page preview. An existing row is replaced only if it was due to be re-rendered."""
    values["is_blank"] = is_blank
    session.execute(
        insert(PagePicture)
        .values(**values)
        .on_conflict_do_update(
            index_elements=["sha256", "page", "size"],
            set_=values,
            where=PagePicture.is_blank.is_(None),
        )
    )


def set_page_count(session: Session, sha256: str, pages: int) -> None:
    """Set the number of previewable pages on every accepted document with this hash."""
    same = (Document.sha256 == sha256, Document.state == "accepted")
    session.execute(update(Document).where(*same).values(pages=pages))


def remove(session: Session, sha256: str) -> Sequence[str]:
    """Delete a file's preview rows and return their object store keys."""
    gone = delete(PagePicture).where(PagePicture.sha256 == sha256).returning(PagePicture.key)
    return sorted({key for key in session.scalars(gone) if key})


def find_next_to_draw(
    session: Session, now: datetime, *, but: Sequence[str] = ()
) -> Document | None:
    """Return the newest recent upload without a preview, excluding the media types in `but`."""
    return session.scalars(
        select(Document)
        .where(
            Document.state == "accepted",
            Document.pages.is_(None),
            Document.upload_id.is_not(None),
            Document.created_at > now - MAX_PRERENDER_AGE,
            Document.media_type.not_in(but),
        )
        .order_by(Document.created_at.desc())
        .limit(1)
    ).one_or_none()


def try_lock_prerendering(session: Session) -> bool:
    """Become the only background renderer until the transaction ends; False if there is one."""
    lock = func.pg_try_advisory_xact_lock(func.hashtextextended("prerendering", 0))
    return bool(session.scalar(select(lock)))
