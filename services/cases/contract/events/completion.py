"""Events about completed work and its final documentation."""

from __future__ import annotations

from datetime import date, datetime
from typing import ClassVar, Literal

from services.cases.contract.events.case_event import CaseEvent, SentWithFiles
from services.cases.contract.types.case_rules import RuleRef
from services.cases.contract.types.decisions import PermitSummary
from services.cases.contract.types.effects import CaseEffect
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import ClientView, PersonRef
from services.chassis.messages import Message
from services.chassis.messages.as_built import SurveyDeviation


class DutyDue(Message):
    """An open permit obligation and its deadline."""

    label: Texts
    due_at: datetime


class NoticeAccepted(CaseEvent):
    """The utility has acknowledged a notice of work. Work that is not yet done may start."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"client", "permit"})
    permit: PermitSummary | None = None
    """None in events from earlier releases."""
    reason: str = ""
    rule: RuleRef | None = None
    """The rule by which the notice was accepted automatically."""
    accepted_by: PersonRef | None = None
    """None if acceptance was automatic, and in events from earlier releases."""
    client: ClientView | None = None
    completed_on: date | None = None
    """Set if the notice reported the work as done, in which case the acceptance closes it."""
    duties: list[DutyDue] = []
    """The obligations that remain after such a case has closed."""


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

    unaudited: ClassVar[frozenset[str]] = frozenset({"has_as_built"})
    reason: str
    on_acceptance: bool = False
    """Whether accepting a notice of finished work closed the case; see `NoticeAccepted`."""
    has_as_built: bool = False
    """Whether the documentation holds a survey, so that the case has an as-built package."""


class DocumentationReminded(CaseEvent):
    """Reminder that the final documentation is due soon or overdue."""

    late: bool
    missing: int
    due_at: datetime


class ReviewedItem(Message):
    """A documentation item or decision condition, and what the utility did with it."""

    label: Texts
    review: Literal["approved", "waived", "received"]
    """`received` means that no member of staff has approved the delivery."""


class CompletionSummary(Message):
    """What the utility had accepted when it closed a case."""

    completed_on: date
    """The completion date that the firm reported."""
    closed_at: datetime
    closed_by: str
    """Empty if a rule accepted the notice."""
    items: list[ReviewedItem]
    inspection_failed: bool
    """Whether the last trench inspection failed."""
    duties: list[DutyDue]


class CompletionLetterOrdered(CaseEvent):
    """A case that closed with its work completed is due a letter for the customer."""

    unaudited: ClassVar[frozenset[str]] = frozenset(
        {"client", "summary", "answers", "effects", "deviations", "remark"}
    )
    client: ClientView | None
    summary: CompletionSummary
    answers: list[tuple[Texts, Texts]] = []
    """The label and value of each technical answer."""
    effects: list[CaseEffect] = []
    """The case's dispensations and revisions."""
    deviations: list[SurveyDeviation] = []
    remark: str = ""
    """What the firm reported as built otherwise than approved."""
