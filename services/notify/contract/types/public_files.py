"""Types for the pictures and attachments of published pages."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, OneLine
from services.chassis.norway import NoNationalId
from services.notify.contract.types.texts import Texts

PublicFileKind = Literal["picture", "attachment"]
FileState = Literal["waiting", "accepted", "rejected"]
"""The inspection state of a file. Readers see only accepted files."""
ShownOn = Annotated[str, Field(pattern="^(news|seminar|manual):[a-z0-9-]{3,80}$")]
"""The page that a file belongs to, as `kind:slug`."""
Line = Annotated[str, Field(max_length=400), NoNationalId, OneLine]


class Caption(Message):
    """A single-line text in several languages, of which bokmål is required."""

    nb: Annotated[Line, Field(min_length=1)]
    nn: Line = ""
    en: Line = ""

    def written(self) -> dict[str, str]:
        """Return the non-empty translations by language."""
        return {language: text for language, text in self.model_dump().items() if text}


class PublicFile(Message):
    """A picture or an attachment of a page."""

    document_id: str
    shown_on: str
    kind: PublicFileKind
    caption: Texts
    """A picture's caption, or an attachment's display name."""
    alt: Texts
    """A picture's alternative text."""
    credit: str
    """The picture's photographer or creator."""
    state: FileState
    reason: str = ""
    """The documents service's reason code for rejecting the file."""
    filename: str = ""
    size: int = 0
