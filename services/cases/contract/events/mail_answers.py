"""Events about the outcome of e-mail replies."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Event


class MailAnswerSettled(Event):
    """An e-mail reply was added to the case as a message, or rejected because its sender may not
    write there.
    """

    aggregate_kind: ClassVar[str] = "case"
    aggregate_field: ClassVar[str] = "case_id"
    unaudited: ClassVar[frozenset[str]] = frozenset({"files_left_out"})

    case_id: str
    answer_id: str
    delivery_id: str
    taken: bool
    files_left_out: list[str] = []
    """Names of attachments that were not added to the case, for the confirmation to the sender."""
    text_shortened: bool = False
