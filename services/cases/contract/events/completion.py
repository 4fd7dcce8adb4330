"""Events about completed work and its final documentation."""

from __future__ import annotations

from datetime import date, datetime

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.enums import Texts
from services.chassis.messages import Message


class NoticeAccepted(CaseEvent):
    """The utility has acknowledged a notice of work, so the work may start."""

    reason: str = ""


class ItemDelivered(SentWithFiles):
    """A firm delivered an item of the final documentation."""

    item: str
    anew: bool = False
    """Whether the item was reviewed before and needs another review while the work continues."""


class FileTakenBack(CaseEvent):
    """A firm withdrew a wrong file from the final documentation; the file stays on the case."""

    item: str
    document_id: str


class ItemChecked(CaseEvent):
    """The utility reviewed a documentation item, or reopened it for review."""

    item: str
    label: Texts | None = None
    """The item's label; None in events from earlier releases."""
    approved: bool | None
    """Result of the review; None if a mistaken approval was undone."""
    reason: str
    at_once: bool = False
    """Whether the firm is notified of a rejection now, rather than when the whole documentation is
    returned.
    """


class CompletionReported(CaseEvent):
    """The firm reported the work complete; `missing` counts the undelivered documentation items."""

    completed_on: date
    missing: int
    due_at: datetime | None


class DocumentationDelivered(CaseEvent):
    """All documentation items are delivered and await review."""


class ReturnedPart(Message):
    """A documentation item that must be corrected, with the reason."""

    label: Texts
    reason: str


class DocumentationReturned(CaseEvent):
    """The utility returned documentation items to the firm for correction."""

    parts: list[ReturnedPart]
    due_at: datetime


class DocumentationApproved(CaseEvent):
    """The utility approved the final documentation, which ends the case."""

    reason: str


class DocumentationReminded(CaseEvent):
    """Reminder that the final documentation is due soon or overdue."""

    late: bool
    missing: int
    due_at: datetime
