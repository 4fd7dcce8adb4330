"""RPC requests for registering and answering requests for access to documents (innsyn).

Those that name a request raise AccessRequestNotFound, and those that change
one raise AccessRequestAnswered.
"""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.chassis.messages import (
    SAME_VALUES,
    Command,
    Confirmable,
    Edit,
    Lines,
    MovingList,
    OneLine,
    Query,
    staff,
)
from services.documents.contract.access_requests import (
    ACCESS_HANDLERS,
    ACCESS_READERS,
    MAX_DOCUMENTS,
    AccessAnswer,
    AccessRequestDetails,
    AccessRequestPage,
    AccessRequestView,
    DisclosureDecision,
)
from services.documents.contract.types import DocumentList, LetterPreview

Note = Annotated[str, Field(max_length=4000), Lines]


class RegisterAccessRequest(Command[AccessRequestView], AccessRequestDetails):
    """Register an access request."""

    access = staff(*ACCESS_HANDLERS)


class UpdateAccessRequest(Edit[AccessRequestView], AccessRequestDetails):
    """Replace the details of an open access request."""

    access = staff(*ACCESS_HANDLERS)
    already_done = SAME_VALUES

    request_id: str


class ListAccessRequests(MovingList, Query[AccessRequestPage]):
    """List open access requests by deadline, or answered ones with the latest first."""

    access = staff(*ACCESS_READERS)

    answered: bool = False
    limit: int = Field(default=50, ge=1, le=100)


class GetAccessRequest(Query[AccessRequestView]):
    """Get an access request with its documents."""

    access = staff(*ACCESS_READERS)

    request_id: str


class ListRequestableDocuments(Query[DocumentList]):
    """List the journal entries of a case that can be added to an access request."""

    access = staff(*ACCESS_HANDLERS)

    case_number: Annotated[str, Field(min_length=1, max_length=100), OneLine]


class AddRequestedDocuments(Command[AccessRequestView]):
    """Add journal entries to an access request, undecided. Raises DocumentNotFound."""

    access = staff(*ACCESS_HANDLERS)
    already_done = "The request already has these documents."

    request_id: str
    document_ids: list[str] = Field(min_length=1, max_length=MAX_DOCUMENTS)


class DecideDisclosures(Edit[AccessRequestView]):
    """Decide what the requester gets of some of the documents, or take documents out.

    Redacting or withholding an unshielded document shields it from the public on the same basis.
    """

    access = staff(*ACCESS_HANDLERS)
    already_done = SAME_VALUES

    request_id: str
    decisions: dict[str, DisclosureDecision] = Field(default={}, max_length=MAX_DOCUMENTS)
    """The decisions, keyed by document id."""
    removed: list[str] = Field(default=[], max_length=MAX_DOCUMENTS)
    """The ids of documents that the request does not cover after all."""


class AnswerAccessRequest(Edit[AccessRequestView], Confirmable):
    """Freeze the decisions and the answer letter. Raises AccessRequestNotReady."""

    access = staff(*ACCESS_HANDLERS)

    request_id: str
    note: Note = ""
    """A remark in the letter. Required if the request has no documents."""


class OpenAccessLetter(Query[LetterPreview]):
    """Render the answer letter, or a draft if the request is open. Raises AccessRequestNotReady."""

    access = staff(*ACCESS_READERS)
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 30.0

    request_id: str
    note: Note = ""
    """The remark in a draft."""


class OpenAccessAnswer(Query[AccessAnswer]):
    """Get the letter and the released files, and record each read in the audit log.

    Raises AccessRequestNotReady if the request is open, and AccessAnswerOutdated.
    """

    access = staff(*ACCESS_READERS)
    heavy: ClassVar[bool] = True
    seconds: ClassVar[float] = 60.0

    request_id: str
