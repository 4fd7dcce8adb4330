"""What became of answers to mails."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class MailAnswerSettled(Event):
    """An answer to a mail is a message of the case, or its sender may not write there."""

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"files_left_out"})

    case_id: str
    answer_id: str
    delivery_id: str
    taken: bool
    files_left_out: list[str] = []
    """Copied from `MailAnswered`, like `text_shortened`, for the confirmation to the sender."""
    text_shortened: bool = False
