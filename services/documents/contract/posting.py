"""Types of the letters that staff post, because their recipient has no account."""

from __future__ import annotations

from services.chassis.messages import Message
from services.documents.contract.types import DocumentView


class LetterToPost(Message):
    """An outgoing entry, with its recipient's present name and address."""

    document: DocumentView
    case_number: str
    name: str
    postal_address: str


class LettersToPost(Message):
    """The first letters in one state of posting; `total` counts them all."""

    items: list[LetterToPost]
    total: int
