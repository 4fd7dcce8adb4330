"""What a firm or the utility wrote on a case, in the form in which it enters the journal."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message

StepSubject = Literal[
    "reopen_notice",
    "transfer",
    "attach_firm",
    "ask_for_new_application",
    "extend",
    "set_answer_date",
    "time_requested",
    "time_granted",
    "time_refused",
    "order_work",
    "order_change",
    "order_cancel",
    "order_accept",
    "order_move",
    "order_reject",
    "order_postpone",
    "order_wasted_trip",
    "order_complete",
    "order_report_fault",
    "order_reopen",
    "owner_confirmed",
    "owner_objected",
    "owner_signed",
]
"""The timeline's actions that are published in `CaseEvent.steps`."""
ReminderSubject = Literal[
    "remind",
    "remind_of_documentation",
    "remind_of_duty",
    "remind_of_work",
    "warn_of_lapse",
    "notify_of_transfer",
    "notify_of_appeal",
    "notify_of_withdrawn_appeal",
]
"""Reminders and notices. A firm gets them as messages, and a person as recorded letters."""
RecordSubject = Literal[
    "application",
    "answer",
    "supplement",
    "message",
    "accept_notice",
    "waive_items",
    "withdraw_letter",
    "deliver_completion",
    "return_item",
    "return_documentation",
    "approve_documentation",
    "answer_duty",
    "withdraw",
    "close",
    "close_unaccepted",
    "undo_work_report",
    "reopen",
    "lapse",
    "appeal",
    "withdraw_appeal",
    "confirm_timely",
    "admit_appeal",
    "reject_appeal",
    "send_on_appeal",
    "overturn_decision",
    "uphold_decision",
    "cancel_appeal",
    "announce_reversal",
    "drop_reversal",
    "reverse_decision",
    "overturn_reversal",
    "release_hold",
    "end_permit",
    "restore_permit",
    "cancel_registration",
    "correct_registration",
    StepSubject,
    ReminderSubject,
    "opinion",
    "notes",
]
"""What was written. Most are the name of an action in the case's timeline."""


class CaseRecord(Message):
    """An application, answer, message or outcome that has no letter or file of its own."""

    source: str
    """A key that is unique within the case, such as `message:<id>`."""
    subject: RecordSubject
    incoming: bool
    written_by: str = ""
    """The id of the firm that typed the text and the rows' values, if one is known to have."""
    at: datetime
    received_on: date | None = None
    """The day of receipt, if `by` is the member of staff who registered it at the time `at`."""
    from_other_party: bool = False
    """Whether another party than the applicant and the firms sent it, or the appeal it concerns."""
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
    facts: list[tuple[str, Texts]] = []
    """Named details that nobody wrote, such as an order's number or a new deadline."""
    until: date | None = None
    """The last day of the deadline that the record states."""
    document_ids: list[str] = []
    """The enclosed files, which are entries of their own."""
    persons: list[str] = []
    """The names and contact details in an application, which its shielding protects."""

    @property
    def internal(self) -> bool:
        """Whether the record is for staff only."""
        return self.subject in ("opinion", "notes", "cancel_registration", "correct_registration")
