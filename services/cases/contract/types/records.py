"""What a firm or the utility wrote on a case, in the form in which it enters the journal."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message

RecordSubject = Literal[
    "application",
    "answer",
    "supplement",
    "message",
    "accept_notice",
    "waive_items",
    "withdraw_letter",
    "deliver_completion",
    "return_documentation",
    "approve_documentation",
    "answer_duty",
    "withdraw",
    "close",
    "reopen",
    "reopen_notice",
    "lapse",
    "appeal",
    "withdraw_appeal",
    "admit_appeal",
    "reject_appeal",
    "send_on_appeal",
    "overturn_decision",
    "uphold_decision",
]
"""What was written. After the first four, each is the name of a lifecycle action."""


class CaseRecord(Message):
    """An application, answer, message or outcome that has no letter or file of its own."""

    source: str
    """A key that is unique within the case, such as `message:<id>`."""
    subject: RecordSubject
    incoming: bool
    at: datetime
    by: str = ""
    """The author's name; empty if the portal acted by itself."""
    firm_id: str = ""
    firm_name: str = ""
    """The firm that sent or received it. Empty, like `firm_id`, means the current applicant."""
    letter: int | None = None
    """The number of the deficiency letter that the record concerns."""
    text: str = ""
    rows: list[tuple[Texts, Texts]] = []
    """Questions and answers, or labels and values."""
    document_ids: list[str] = []
    """The enclosed files, which are entries of their own."""
