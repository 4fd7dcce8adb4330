"""Views of the letters that a utility can reword."""

from __future__ import annotations

from typing import Literal

from services.chassis.messages import Message
from services.documents.contract.types import LetterKind


class LetterSummary(Message):
    """A kind of letter, and the languages in which the utility has reworded it."""

    key: LetterKind
    reworded: list[Literal["nb", "nn", "en"]]


class LetterWordings(Message):
    """The letters that a utility can reword."""

    items: list[LetterSummary]
