"""Types for rendering the user manual as a PDF."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Message

PictureName = Annotated[str, Field(pattern=r"^[\w-]{1,64}$")]


class PrintedChapter(Message):
    """A manual chapter: its title and Markdown text."""

    title: str
    text: str


class PrintedPart(Message):
    """A titled group of manual chapters."""

    title: str
    chapters: list[PrintedChapter]


class PrintedManual(Message):
    """The user manual as a base64-encoded PDF."""

    pdf: str
