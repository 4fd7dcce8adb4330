"""Types and errors of requests for access to documents (innsyn)."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Lines, Message, OneLine, Refusal
from services.chassis.norway import Day
from services.documents.contract.types import DocumentView, LetterPreview

ACCESS_HANDLERS = ("archivist", "caseworker", "approver")
ACCESS_READERS = (*ACCESS_HANDLERS, "auditor")
MAX_DOCUMENTS = 150
"""The most documents in one request."""

Disclosure = Literal["released", "redacted", "withheld"]
WholeRelease = Literal["allowed", "needs_confirmation", "forbidden"]
"""Whether a document may be released without redaction."""
Obstacle = Literal["undecided", "changed", "copy_missing", "copy_pending", "unavailable"]
"""Why a document keeps its request from being answered."""


class AccessRequestNotFound(Refusal):
    """The access request does not exist at the caller's utility."""

    kind = "not_found"


class AccessRequestAnswered(Refusal):
    """The access request has been answered and can no longer be changed."""


class AccessRequestNotReady(Refusal):
    """At least one of the request's documents has an `obstacle`."""


class AccessAnswerOutdated(Refusal):
    """A released file has since been shielded, redacted again, withdrawn or deleted."""


class AccessRequestDetails(Message):
    """Who asked for what, and when."""

    subject: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    """What is asked for. It is quoted in the answer."""
    requester: Annotated[str, Field(max_length=200), OneLine] = ""
    """Empty for an anonymous request."""
    contact: Annotated[str, Field(max_length=300), Lines] = ""
    """Where to send the answer."""
    is_party: bool = False
    """Whether the requester is a party to the cases (forvaltningsloven § 18)."""
    language: Literal["nb", "nn", "en"] = "nb"
    """The language of the answer."""
    received_on: Day | None = None
    """Defaults to today."""
    due_on: Day | None = None
    """The last day for the answer. Defaults to three working days after `received_on`."""


class DisclosureDecision(Message):
    """What the requester gets of one document."""

    disclosure: Disclosure | None
    """None leaves the document undecided."""
    basis: str = Field(default="", max_length=40)
    """The code of a legal basis. Required for `redacted` and `withheld`."""
    public_title: Annotated[str, Field(max_length=200), OneLine] = ""
    """The public title of the shielding that this decision creates, if it creates one."""
    confirmed: bool = False
    """Confirms releasing a document whose `whole_release` is `needs_confirmation`."""


class RequestedDocumentView(Message):
    """A document that an access request covers."""

    document_id: str
    case_id: str
    case_number: str
    journal_number: int
    dated_on: date
    title: str
    """The title in the answer: the public title if the document is shielded."""
    disclosure: Disclosure | None
    basis: str
    legal_basis: str
    """The citation of `basis`."""
    document: DocumentView | None = None
    """The journal entry. This and the fields below are set only while the request is open."""
    redacted_copy: DocumentView | None = None
    whole_release: WholeRelease | None = None
    obstacle: Obstacle | None = None


class AccessRequestRow(Message):
    """An access request without its documents."""

    request_id: str
    reference: str
    subject: str
    requester: str
    contact: str
    is_party: bool
    language: str
    received_on: date
    due_on: date
    due_at: datetime
    """Midnight after `due_on`."""
    overdue: bool
    registered_by: str
    answered_at: datetime | None
    answered_by: str


class AccessRequestView(AccessRequestRow):
    """An access request with its documents, in order of case and journal number."""

    documents: list[RequestedDocumentView]
    note: str
    outdated: bool
    """Whether the answer's ZIP is refused with AccessAnswerOutdated."""
    version: str
    """Changes with the details, the decisions, and the documents' shieldings and copies."""


class AccessRequestPage(Message):
    """A page of access requests. `next` is the cursor of the following page."""

    items: list[AccessRequestRow]
    next: str | None = None


class ReleasedFile(Message):
    """A released file's name and object store key. Internal to the gateway."""

    stem: str
    suffix: str
    key: str
    size: int


class AccessAnswer(Message):
    """The contents of an answer's ZIP. Internal to the gateway."""

    reference: str
    answered_at: datetime
    letter: LetterPreview
    files: list[ReleasedFile]
