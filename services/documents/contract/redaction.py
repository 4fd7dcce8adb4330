"""Types that describe what to remove from a shielded PDF."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Message, OneLine

MAX_PAGES = 100
MAX_MATCHES = 5000
Fraction = Annotated[float, Field(ge=0, le=1)]


class Area(Message):
    """A rectangle in fractions of the page as it is displayed, measured from its top left corner.

    The default is the whole page.
    """

    page: int = Field(ge=1, le=MAX_PAGES)
    left: Fraction = 0
    top: Fraction = 0
    right: Fraction = 1
    bottom: Fraction = 1


class Redaction(Message):
    """What to remove from a PDF."""

    document_id: str
    phrases: list[Annotated[str, Field(min_length=2, max_length=200), OneLine]] = Field(
        default=[], max_length=50
    )
    """Texts to remove wherever they occur, with the rest of the word, in any case of letters.

    Text inside a picture or a scan is not found.
    """
    areas: list[Area] = Field(default=[], max_length=500)


class PhraseMatch(Message):
    """One occurrence of a phrase."""

    phrase: int = Field(ge=0)
    """The phrase's index in the request."""
    context: str
    """The text as the document has it, with a few words around it."""
    areas: list[Area] = Field(min_length=1)
    """What is blacked out. A match can cover several lines, and two pages."""


class NearMatch(Message):
    """A word that is not removed, although it resembles a phrase or is a part of one."""

    phrase: int = Field(ge=0)
    """The phrase's index in the request."""
    text: str
    pages: list[int]


class RedactionMatches(Message):
    """What the phrases of a redaction would remove."""

    counts: list[int]
    """The number of matches of each phrase, in the order of the request."""
    matches: list[PhraseMatch]
    near_matches: list[NearMatch] = []
    """At most 200."""
    pages_without_text: list[int]
    """Pages that are empty, scanned or in fonts that cannot be decoded. They need areas."""
    pages_with_pictures: list[int] = []
    """The other pages that have pictures, in which text is not found."""
