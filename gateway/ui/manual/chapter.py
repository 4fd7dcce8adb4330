"""A manual chapter in one language, split into linkable sections."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from services.chassis.norway import plain_words
from services.notify.contract.types.public_files import PublicFile

PICTURE = re.compile(r"!\[([^\]]*)\]\(bilde:([\w-]{1,64})\)")
"""A Markdown image on its own line. The groups are the alt text and the image name."""
_COMMENT, _END = "[//]: # (", ")"
"""Delimiters of a Markdown comment that holds search synonyms, which readers do not see."""


@dataclass(frozen=True)
class Section:
    """A section of a chapter: a heading and its text. The first one has the chapter's title."""

    anchor: str
    """The section's URL fragment; empty for the start of the chapter."""
    title: str
    text: str
    """The section's text, without images."""
    asked_as: str
    """Additional search terms for the section."""


@dataclass(frozen=True)
class Chapter:
    """One page of the manual."""

    slug: str
    title: str
    text: str
    """The chapter's Markdown, in which `#` is the heading level below the title."""
    places: tuple[Section, ...]
    written_at: datetime | None = None
    """When the utility's editor wrote the chapter; None for a built-in chapter."""
    files: tuple[PublicFile, ...] = ()

    @property
    def anchors(self) -> dict[str, str]:
        """The URL fragment of each heading, by heading text."""
        return {place.title: place.anchor for place in self.places[1:]}

    @property
    def pictures(self) -> list[str]:
        """Names of the chapter's images, whether built in or uploaded by an editor."""
        found = map(PICTURE.fullmatch, map(str.strip, self.text.splitlines()))
        return [picture[2] for picture in found if picture]


def chapter_of(
    slug: str, title: str, text: str, *, asked_as: str = "", anchors: Sequence[str] = ()
) -> Chapter:
    """Parse a chapter from Markdown.

    `anchors` are the bokmål version's URL fragments, so that one link works in every language. They
    are used only if the number of headings matches.
    """
    titles, texts, words = [title], [""], [asked_as]
    for line in text.strip().splitlines():
        if heading := _heading(line):
            titles, texts, words = [*titles, heading], [*texts, ""], [*words, ""]
        elif line.startswith(_COMMENT) and line.endswith(_END):
            words[-1] += f" {line.removeprefix(_COMMENT).removesuffix(_END)}"
        elif not PICTURE.fullmatch(line.strip()):
            texts[-1] += f"{line}\n"
    own = ["-".join(plain_words(each)) for each in titles[1:]]
    ends = ["", *(anchors if len(anchors) == len(own) else own)]
    places = map(Section, ends, titles, map(str.strip, texts), map(str.strip, words), strict=True)
    shown = [line for line in text.splitlines() if not line.startswith(_COMMENT)]
    return Chapter(slug, title, "\n".join(shown).strip(), tuple(places))


def _heading(line: str) -> str:
    """Return the text of a Markdown heading; empty for any other line."""
    words = line.lstrip("#")
    return words.strip() if words != line and words.startswith(" ") else ""
