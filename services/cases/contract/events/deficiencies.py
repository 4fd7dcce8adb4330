"""Events about deficiency letters."""

from __future__ import annotations

from datetime import datetime
from typing import ClassVar

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.deficiencies import ItemView
from services.cases.contract.types.enums import Severity, Texts


class LetterEvent(SentWithFiles):
    """Base class of events that carry a deficiency letter; `document_ids` are its enclosures."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"items", "about", "enclosures"})
    letter: int
    severity: Severity
    due_at: datetime
    items: list[ItemView]
    about: dict[str, Texts] = {}
    """Label of the field, or name of the file, that each item refers to, by item id."""
    enclosures: list[str] = []
    """Names of the enclosed files."""


class InformationRequested(LetterEvent):
    """A deficiency letter was sent."""


class LetterExtended(LetterEvent):
    """Items or files were added to the open deficiency letter. Carries the whole letter."""

    added_items: list[int]
    """Numbers of the new items."""
    added_files: int


class SupplementSent(SentWithFiles):
    """The firm answered a deficiency letter; `complete` is true if no item remains open."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"sender"})
    letter: int
    complete: bool
    sender: str = ""
    """The name of the firm that sent it, which may not be the applicant. Empty if staff did."""


class ItemsWaived(CaseEvent):
    """The utility waived these deficiency items; the status shows whether others remain open."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"items"})
    letter: int
    items: list[ItemView]
    reason: str
    due_at: datetime
    """Deadline for the remaining items."""


class AnswerDateSet(CaseEvent):
    """The deadline for answering a deficiency letter was changed."""

    letter: int
    due_at: datetime
    reason: str


class SupplementAccepted(CaseEvent):
    """The utility accepted the firm's answers to a deficiency letter."""

    letter: int
