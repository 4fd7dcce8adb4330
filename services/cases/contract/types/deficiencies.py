"""Deficiency letters and their answers."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Any, Literal

from pydantic import Field

from services.cases.contract.types.authors import Authored
from services.cases.contract.types.enums import DeficiencyReason, Severity, Texts
from services.cases.contract.types.parties import (
    ApplicantView,
    FirmRef,
    PersonRef,
    firm_as_applicant,
)
from services.chassis.messages import Lines, Message

ItemCode = Literal[
    "missing_document", "replace_document", "correct_field", "clarify", "fee", "other"
]
MAX_ITEM_LENGTH = 2000
MAX_ITEMS = 30
"""The most items that can be open in a letter, which is also how many one reply can answer."""
Enclosures = Annotated[list[Annotated[str, Field(max_length=100)]], Field(max_length=20)]
"""Ids of files that the caller has uploaded to the case."""


class PageMark(Message):
    """A position on a page of a case file, to which a deficiency item points."""

    document_id: str = Field(max_length=100)
    page: int = Field(ge=1, le=200)
    x: float = Field(ge=0, le=1)
    y: float = Field(ge=0, le=1)
    """`x` and `y` are fractions of the upright page's width and height, from its top left
    corner.
    """


class MissingItem(Message):
    """One item requested in a deficiency letter."""

    code: ItemCode = "other"
    reason: DeficiencyReason = "other"
    """Why the item is requested; used in statistics that reveal misunderstood form steps."""
    text: Annotated[str, Field(min_length=3, max_length=MAX_ITEM_LENGTH), Lines]
    target: str = ""
    """Name of the field, or id of the document, that the item refers to."""
    mark: PageMark | None = None
    """Position on a drawing that the item refers to."""


class ItemView(MissingItem, Authored):
    """A deficiency item with the firm's answer."""

    text: str = Field(min_length=3, max_length=2000)  # as stored, not normalised again
    item_id: str
    number: int
    state: Literal["open", "answered", "accepted", "cancelled"]
    answer: str = ""
    value: Any = None
    """The value answered for the target field, even if other answers hide that field."""
    document_ids: list[str] = []
    answered_at: datetime | None = None


class DeficiencyView(Message):
    """A deficiency letter (mangelbrev)."""

    number: int
    severity: Severity
    sent_at: datetime
    due_at: datetime
    """Exclusive deadline: local midnight at the end of the last day, shown as "til og med"."""
    items: list[ItemView]
    closed_at: datetime | None = None
    closes_after: datetime | None = None
    """When the case may be closed as unanswered; None until the firm has been warned."""
    document_ids: list[str] = []
    """The files that the utility enclosed."""


class Answer(Message):
    """The firm's answer to a deficiency item: files, a corrected value or an explanation."""

    item_id: str
    text: Annotated[str, Field(max_length=4000), Lines] = ""
    document_ids: list[str] = Field(default=[], max_length=20)
    """Attached files. If the item refers to a field or file of the form, they replace it."""
    value: Any = None
    """The new value of the field that the item refers to."""
    again: bool | None = None
    """If False, answering an already answered item is rejected; otherwise the earlier answer is
    replaced.
    """


class PreparedLetter(Message):
    """A draft deficiency letter, which the firm cannot see."""

    missing: list[MissingItem]
    due_on: date | None = None
    severity: Severity = "minor"
    prepared_at: datetime
    prepared_by: PersonRef


class FieldChange(Message):
    """A field whose value differs between two submitted versions; None means unanswered."""

    field: str
    step: str
    before: Any = None
    after: Any = None


class FileChange(Message):
    """A file added or removed between two submitted versions; `field` is empty if it is not part of
    the form.
    """

    document_id: str
    field: str
    change: Literal["added", "removed"]


class SubmissionView(Authored):
    """One submitted version of a case, with its changes from the previous version."""

    version: int
    at: datetime
    by: PersonRef
    letter: int | None = None
    """Number of the deficiency letter that this submission answers."""
    items: list[int] = []
    """Numbers of the deficiency items that this submission answers."""
    text: str = ""
    changes: list[FieldChange] = []
    files: list[FileChange] = []


class Submissions(Message):
    """All submitted versions of a case, starting with the original."""

    items: list[SubmissionView]


class UnansweredRow(Message):
    """An overdue deficiency letter in a list."""

    case_id: str
    number_of_case: str | None
    type_title: Texts
    title: str
    place: str
    firm: FirmRef
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    caseworker: PersonRef | None
    letter: int
    open_items: int
    due_at: datetime
    told_at: datetime | None
    """When the firm was warned that the case may be closed."""
    closes_after: datetime | None
    closable: bool
    time_requested: bool = False
    """Whether a request for more time is waiting, which blocks the closing."""
    question: bool = False
    """Whether a question from the firm is unanswered, which also blocks the closing."""


class UnansweredLetters(Message):
    """Overdue deficiency letters, longest overdue first."""

    items: list[UnansweredRow]


class ClosingOutcome(Message):
    """The actual or dry-run result for one case in a bulk closing."""

    case_id: str
    number: str | None = None
    outcome: Literal["closed", "would_close", "already_closed", "refused"]
    code: str | None = None
    """The error code, if closing was refused."""


class ClosingReport(Message):
    """Results of a bulk closing, one per selected case, in request order."""

    dry_run: bool
    items: list[ClosingOutcome]


class ReasonCount(Message):
    """Number of deficiency items for one combination of case type, form step, item code and
    reason.
    """

    type: str
    type_title: Texts
    step: str
    code: str
    reason: DeficiencyReason
    items: int
    cases: int


class DeficiencyStatistics(Message):
    """Deficiency counts for letters sent in a period, most frequent first, excluding cancelled
    items.
    """

    since: date
    until: date
    training: bool
    """Whether this is a training utility, for which nothing is counted."""
    cases_received: int
    cases_asked: int
    items: list[ReasonCount]
