"""Messages between firm and utility about a case."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.types.parties import FirmRef, PersonRef
from services.chassis.messages import Message

MessageKind = Literal["question", "answer", "notice", "internal_note"]
"""Kinds of case message. Internal notes are for staff; firms cannot see that they exist."""

Side = Literal["firm", "utility"]


class ReadMark(Message):
    """A read receipt for a case message."""

    person: PersonRef
    side: Side
    at: datetime


class DialogueEntry(Message):
    """A case message; `number` is its sequence number in the case, counting internal notes."""

    message_id: str
    number: int
    kind: MessageKind
    text: str
    document_ids: list[str]
    side: Side
    by: PersonRef
    firm: FirmRef | None
    """The author's firm; None if the author is utility staff."""
    at: datetime
    by_mail: bool = False
    """Whether the message arrived as an e-mail reply, which is weaker proof of identity than a
    login.
    """
    seen: bool
    """Whether the caller wrote the message or has already read it."""
    read_by: list[ReadMark]
    mentioned: list[PersonRef] = []
    """The colleagues whom an internal note names with `@name`. They are notified by e-mail."""


class Dialogue(Message):
    """A page of case messages, oldest first; `next` is the cursor for older messages."""

    items: list[DialogueEntry]
    next: str | None = None
