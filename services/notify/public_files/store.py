"""Pictures and attachments of pages that staff publish."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.notify.manual import store as manual
from services.notify.news.store import articles
from services.notify.public_files.model import InspectedFile, PublicFile
from services.notify.seminars.store import seminars

PUBLIC_SINCE: dict[str, Callable[[Session, str, str], datetime | None]] = {
    "manual": manual.lock_public_since,
    "news": articles.lock_public_since,
    "seminar": seminars.lock_public_since,
}
"""How to ask, of each kind of page, since when anybody may read it; it stays locked."""


def lock_page(session: Session, utility: str, shown_on: str) -> datetime | None:
    """Since when anybody may read the page; None while only editors do.

    Locked, so that a file that comes while its page is published becomes public as well. Raises
    the refusal of its kind when there is none.
    """
    kind, _, slug = shown_on.partition(":")
    return PUBLIC_SINCE[kind](session, utility, slug)


def find(session: Session, utility: str, document_id: str) -> PublicFile | None:
    """One of the utility's."""
    return session.get(PublicFile, (utility, document_id))


def of_page(
    session: Session, utility: str, shown_on: str
) -> Sequence[tuple[PublicFile, InspectedFile | None]]:
    """All of a page as they were put there, each with what is known of it."""
    found = session.execute(
        select(PublicFile, InspectedFile)
        .outerjoin(InspectedFile, InspectedFile.document_id == PublicFile.document_id)
        .where(PublicFile.utility == utility, PublicFile.shown_on == shown_on)
        .order_by(PublicFile.added_at, PublicFile.document_id)
    )
    return [(file, inspected) for file, inspected in found]
