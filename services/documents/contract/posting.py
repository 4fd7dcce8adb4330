"""Types of the letters that staff post, because their recipient has no account."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Message
from services.documents.contract.types import DocumentView

Overtaken = Literal["case_changed", "date_passed"]


class LetterToPost(Message):
    """An outgoing entry, with its recipient's present name and address."""

    document: DocumentView
    case_number: str
    name: str
    postal_address: str
    overtaken: Overtaken | None = None
    """Why a waiting letter is no longer true."""
    is_replaceable: bool = False
    """Whether it is overtaken, and `ReissueLetter` would write a true one."""
    posted_to: str = ""
    """The address that a sent letter went to, if it has been corrected since."""


class LettersToPost(Message):
    """The first letters in one state of posting; `total` counts them all."""

    items: list[LetterToPost]
    total: int


class WaitingDocuments(Message):
    """How much waits for staff in the documents service."""

    letters_to_post: int
    access_requests: int
