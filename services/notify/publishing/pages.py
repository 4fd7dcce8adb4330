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
"""The function for each kind of page that locks it and returns its publication time."""


def lock_page(session: Session, utility: str, shown_on: str) -> datetime | None:
    """Lock a page and return its publication time, or None if only editors can read it.

    The lock ensures that a file added while its page is being published becomes public too. Raises
    the page kind's not-found error.
    """
    kind, _, slug = shown_on.partition(":")
    return PUBLIC_SINCE[kind](session, utility, slug)
