"""Types for a utility's manual chapters and for searches that found nothing."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message
from services.notify.contract.types.public_files import PublicFile
from services.notify.contract.types.texts import Texts

ManualPortal = Literal["contractor", "operator"]
ChapterSlug = Annotated[str, Field(pattern="^[a-z0-9-]{3,80}$")]
"""The last segment of a manual chapter's URL."""


class ManualVersion(Message):
    """One version of a manual chapter written by the utility's editor."""

    slug: str
    version: int
    """The version number, starting at 1. Earlier versions are retained."""
    portal: ManualPortal
    part: str
    """The part of the manual in which an added chapter is listed."""
    title: Texts
    text: Texts
    """The chapter's text in Markdown without HTML, as in news articles."""
    asked_as: Texts
    """Additional search keywords."""
    shipped: str
    """The hash of the built-in text that this version replaced; empty for an added chapter."""
    dropped: bool
    """Whether this version reverts to the built-in text or removes an added chapter."""
    written_at: datetime
    written_by: str


class ManualChapter(ManualVersion):
    """The current version of a manual chapter, with its pictures and attachments."""

    files: list[PublicFile] = []


class ManualChapters(Message):
    """All manual chapters that the utility has written itself."""

    items: list[ManualChapter]


class ManualVersions(Message):
    """The versions of a manual chapter, newest first."""

    items: list[ManualVersion]


class ManualQuestion(Message):
    """An anonymous manual search that found nothing."""

    portal: ManualPortal
    words: str
    times: int
    asked_at: datetime
    """When the search was last made."""


class ManualQuestions(Message):
    """The manual searches that found nothing, most frequent first."""

    items: list[ManualQuestion]
