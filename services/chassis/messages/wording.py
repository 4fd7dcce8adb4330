"""Requests and views for a utility's own wording, shared by letters and messages."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any, Literal

from pydantic import Field

from services.chassis.i18n import Language
from services.chassis.messages.access import staff
from services.chassis.messages.editing import Edit
from services.chassis.messages.refusal import Refusal
from services.chassis.messages.texts import Lines, OneLine
from services.chassis.messages.wire import Message, Query

TextRole = Literal["sms", "subject", "body", "action", "title", "heading", "paragraph"]
TextName = Annotated[str, Field(max_length=60), OneLine]
WordedTexts = Annotated[
    dict[TextName, Annotated[str, Field(max_length=20_000), Lines]],
    Field(max_length=60),
]
"""Texts by name. A text that is left out gets its default."""


class WordingNotFound(Refusal):
    """The letter, message or version does not exist, or its wording is not editable."""

    kind = "not_found"


class EditableText(Message):
    """One text of a letter or message, and the rules for rewording it."""

    name: str
    role: TextRole
    default: str
    placeholders: list[str]
    """The names that the text may use, each written as `{name}`."""
    required: list[str]
    """The placeholders that the text must use."""
    max_length: int
    statutory: bool = False
    """Whether the law requires the text, so that it must cite the same sections as the default."""


class WordingVersion(Message):
    """One saved version of a wording."""

    number: int
    written_at: datetime
    written_by: str
    texts: dict[str, str]
    """The texts that differ from the default; empty if this version restored the default."""


class Wording(Message):
    """A utility's wording of one letter or message in one language."""

    key: str
    language: Language
    editable: list[EditableText]
    texts: dict[str, str]
    """Every text as it is sent now."""
    ignored: list[str]
    """Saved texts that break this release's rules. Their defaults are sent instead."""
    examples: dict[str, str] = {}
    """Example values of placeholders."""
    versions: list[WordingVersion]
    """Newest first."""
    version: str
    """The value for `seen` when saving."""


class WordingSample(Message):
    """An SMS, e-mail or letter with fictional values."""

    channel: Literal["sms", "email", "letter"]
    title: str = ""
    text: str = ""
    blocks: list[dict[str, Any]] = []
    """A letter's headings and paragraphs, distinguished by their `kind`."""
    segments: int = 0
    """The number of billed SMS segments."""
    cost_ore: int = 0
    costly_characters: str = ""
    """The characters of an SMS outside GSM-7, which shorten every segment."""


class WordingPreview(Message):
    """Samples of a wording that need not be saved."""

    samples: list[WordingSample]


class _Addressed(Message):
    key: str = Field(max_length=100)
    language: Language


class GetWordingRequest(_Addressed, Query[Wording]):
    """Get a wording and its versions. Raises WordingNotFound."""

    access = staff("administrator")


class PreviewWordingRequest(_Addressed, Query[WordingPreview]):
    """Render texts with fictional values. Raises as saving them would."""

    access = staff("administrator")

    texts: WordedTexts


class SaveWordingRequest(_Addressed, Edit[Wording]):
    """Save a new version. Raises WordingNotFound, InvalidRequest, Overtaken."""

    access = staff("administrator")

    texts: WordedTexts


class RestoreWordingRequest(_Addressed, Edit[Wording]):
    """Save an earlier version as the newest. Raises as saving does."""

    access = staff("administrator")

    number: int = Field(ge=0, le=1_000_000)
    """The version to restore; 0 is the default wording."""
