"""The user manual: what a utility writes in it, and what its readers do not find."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Command, Edit, Lines, Markdown, Nothing, OneLine, Query
from services.notify.contract.types.manual import (
    ChapterSlug,
    ManualChapter,
    ManualChapters,
    ManualPortal,
    ManualQuestions,
    ManualVersions,
)

Words = Annotated[str, Field(max_length=200), OneLine]


class ListManualChapters(Query[ManualChapters]):
    """The chapters a utility has written itself (public)."""

    utility: str


class ListManualVersions(Query[ManualVersions]):
    """All versions of one of them (editor). Refuses RoleMissing."""

    slug: str


class WriteManualChapter(Edit[ManualChapter]):
    """Another text for a chapter of the portal's, or a further chapter; readers have it at once.

    Refuses RoleMissing, TextMissing without bokmål, InvalidRequest for pictures of others, and
    Overtaken.
    """

    slug: ChapterSlug
    portal: ManualPortal = "contractor"
    part: str = Field(default="", max_length=40)
    title: dict[Literal["nb", "nn", "en"], Annotated[str, OneLine]]
    text: dict[Literal["nb", "nn", "en"], Annotated[str, Markdown]]
    asked_as: dict[Literal["nb", "nn", "en"], Annotated[str, Lines]] = {}
    shipped: str = Field(default="", max_length=64)


class DropManualChapter(Command[Nothing]):
    """Back to the portal's own text; a further chapter is gone. Its versions are kept.

    Refuses RoleMissing, ManualChapterNotFound.
    """

    slug: str


class NoteManualQuestion(Command[Nothing]):
    """Somebody did not find this in the manual; who it was is not told (public)."""

    utility: str
    portal: ManualPortal
    words: Words


class ListManualQuestions(Query[ManualQuestions]):
    """What was not found (editor). Refuses RoleMissing."""


class SettleManualQuestion(Command[Nothing]):
    """It is answered, or needs no answer: off the list (editor). Refuses RoleMissing."""

    portal: ManualPortal
    words: Words
