"""Lock the manual chapter, news article or seminar that a file is attached to."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from sqlalchemy.orm import Session

from services.notify.manual import store as manual
from services.notify.news.store import articles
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
