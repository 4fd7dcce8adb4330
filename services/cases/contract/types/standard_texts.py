"""Standard texts: a utility's reusable wording for deficiency letters and decisions."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from services.cases.contract.types.deficiencies import ItemCode, MissingItem
from services.cases.contract.types.enums import DeficiencyReason
from services.chassis.messages import Message, version_of

TextKind = Literal["deficiency_item", "condition", "reason", "legal_basis"]
Placeholder = Literal["saksnummer", "sakstype", "foretak", "eiendom", "tiltakshaver", "mottatt"]
"""Names that a text can use in braces, besides `{svar.<field name>}` for an answer."""
ANSWER_PREFIX = "svar."
Translations = dict[Literal["nb", "nn", "en"], str]
"""A text by language. Bokmål is always present, and replaces a missing translation."""


class StandardText(Message):
    """A standard text as stored, with its placeholders."""

    text_id: str
    kind: TextKind
    types: list[str] = []
    """Codes of the case types that offer the text; empty for all."""
    title: Translations
    text: Translations
    position: int = 500
    """Sort position among the texts of its kind."""
    code: ItemCode = "other"
    reason: DeficiencyReason = "other"
    target: str = ""
    """The field that a deficiency item concerns. The item is offered only where it was shown."""
    in_checklist: bool = False
    """Whether a deficiency item is a point of the review checklist."""
    documented: bool = False
    """Whether the firm must document that it has met a condition."""
    prefilled: bool = False
    """Whether a legal basis is the default. One for a named case type overrides one for all."""
    retired: bool = False


class StandardTextView(StandardText):
    """A standard text with its origin and version."""

    origin: Literal["shipped", "edited", "own"]
    """Part of the starting set, changed from it by the utility, or written by the utility."""
    version: str = Field(default_factory=version_of)


class StandardTexts(Message):
    """Standard texts, ordered by position."""

    items: list[StandardTextView]


class CaseText(Message):
    """A standard text for one case: in the firm's language, with its placeholders replaced."""

    text_id: str
    title: Translations
    text: str
    documented: bool = False


class CaseItem(Message):
    """A standard deficiency item for one case."""

    text_id: str
    title: Translations
    item: MissingItem
    """Ready to be sent in `missing`."""


class CaseTexts(Message):
    """The standard texts that apply to a case."""

    checklist: list[CaseItem] = []
    """The review checklist, with the item that each point becomes if it fails."""
    other_items: list[CaseItem] = []
    answer_items: dict[str, MissingItem] = {}
    """An item that asks for a corrected answer, for each answered field, by field name."""
    conditions: list[CaseText] = []
    reasons: list[CaseText] = []
    legal_bases: list[CaseText] = []
    default_legal_basis: str = ""
