"""Types for page previews: images and extracted text of a document's pages."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Message

PageSize = Literal["small", "page", "large", "text"]
"""A preview variant: thumbnail, reading size, zoom size for drawings, or text for screen
readers.
"""
MOST_PAGES = 200
"""The maximum number of pages previewed. Later pages require downloading the file."""


class OpenedPage(Message):
    """The storage location of a page's preview image or text. Internal to the gateway."""

    key: str = ""
    """The object store key. Empty if the page has not been or cannot be rendered."""
    pages: int | None
    """The document's number of previewable pages: 0 if it has no preview, None if not yet known."""
    width: int = 0
    height: int = 0
    """The original page's dimensions. Only the ratio of width to height is meaningful."""
    is_new: bool = False
    """Whether the page has not been rendered yet. Send `DrawPage` to render it."""
    is_blank: bool = False
    """Nothing is visible in the picture: the page is empty, or could not be rendered."""
