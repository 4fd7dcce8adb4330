"""Pages of documents as pictures and as text: what can be read without the file."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Message

PageSize = Literal["small", "page", "large", "text"]
"""For a list, to read, to look closely at a plan, and its words alone, for a screen reader."""
MOST_PAGES = 200
"""Of a longer document the rest is read in the file."""


class OpenedPage(Message):
    """Where the picture of a page, or its text, is; for the gateway, never for a client."""

    key: str = ""
    """Empty when there is none: the page is new, or cannot be shown."""
    pages: int | None
    """As in `DocumentView`."""
    width: int = 0
    height: int = 0
    """Of the page itself: their ratio is what counts."""
    is_new: bool = False
    """Nobody has looked at the page yet; `DrawPage` does."""
    is_blank: bool = False
    """Nothing is visible in the picture: the page is empty, or could not be rendered."""
