"""Requests and errors for making a redacted copy of a shielded PDF."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import Command, Message, OneLine, Query, Refusal
from services.documents.contract.types import BoundFiles, DocumentView

MAX_PAGES = 100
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


class PreviewRedaction(Query[BoundFiles], Redaction):
    """Return the PDF that `RedactDocument` would add, without adding it."""

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0


class RedactDocument(Command[DocumentView], Redaction):
    """Add a redacted copy of a shielded PDF, which firms see instead once it is inspected.

    Raises DocumentNotFound, RoleMissing, NotAccepted, NotShielded, NotRedactable, Busy, and
    InvalidRequest if nothing is to be removed, a phrase does not occur or a page does not exist.
    """

    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    title: Annotated[str, Field(min_length=3, max_length=190), OneLine]
    """The title and file name that firms see."""


class NotRedactable(Refusal):
    """The document is not a PDF of at most 100 pages that the portal can render."""
