"""A chapter of the manual in one language, and the places in it that one can be led to."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from services.chassis.norway import plain_words
from services.notify.contract.types.public_files import PublicFile

PICTURE = re.compile(r"!\[([^\]]*)\]\(bilde:([\w-]{1,64})\)")
"""A picture in a text, on a line by itself: what it shows, and its name."""
_COMMENT, _END = "[//]: # (", ")"
"""Around what else people call it: a comment in Markdown, so readers do not see it."""


@dataclass(frozen=True)
class Place:
    """A heading and what stands under it; the first one is the chapter's title."""

    anchor: str
    """Its end of the address; empty for the beginning."""
    title: str
    text: str
    """Its words, without pictures."""
    asked_as: str
    """Words people search for it with, beside those that stand there."""


@dataclass(frozen=True)
class Chapter:
    """One page of the manual."""

    slug: str
    title: str
    text: str
    """Markdown; `#` is a heading below the title."""
    places: tuple[Place, ...]
    written_at: datetime | None = None
    """When the utility's editor wrote it; None for the portal's own text."""
    files: tuple[PublicFile, ...] = ()

    @property
    def anchors(self) -> dict[str, str]:
        """The end of the address of each heading."""
        return {place.title: place.anchor for place in self.places[1:]}

    @property
    def pictures(self) -> list[str]:
        """Names of those that stand in the text: shipped with it, or an editor's own."""
        found = map(PICTURE.fullmatch, map(str.strip, self.text.splitlines()))
        return [picture[2] for picture in found if picture]


def chapter_of(
    slug: str, title: str, text: str, *, asked_as: str = "", anchors: Sequence[str] = ()
) -> Chapter:
    """A chapter from its Markdown.

    `anchors` are those of the same headings in bokmål: an address leads readers of every language
    to the same place. They count when there are as many headings.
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
    places = map(Place, ends, titles, map(str.strip, texts), map(str.strip, words))
    shown = [line for line in text.splitlines() if not line.startswith(_COMMENT)]
    return Chapter(slug, title, "\n".join(shown).strip(), tuple(places))


def _heading(line: str) -> str:
    """Its words; empty for any other line."""
    words = line.lstrip("#")
    return words.strip() if words != line and words.startswith(" ") else ""
