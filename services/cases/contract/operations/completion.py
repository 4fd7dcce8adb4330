"""Requests about reporting work complete, and delivering and reviewing final documentation."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.readers import STAFF_CORRESPONDENTS
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.completion import (
    Checklist,
    OwedDocumentations,
    ReturnedItem,
    TakenAt,
    UncheckedDocumentations,
)
from services.cases.contract.types.moves import (
    ApplicantRequest,
    ConfirmsObjections,
    FirmMove,
    StaffMove,
)
from services.chassis.messages import (
    Command,
    Confirmable,
    Lines,
    MovingList,
    Query,
    Versioned,
    firm,
    staff,
)
from services.chassis.norway import Day

ItemName = Annotated[str, Field(max_length=60)]


class GetChecklist(Query[Checklist]):
    """Return a case's final documentation checklist, showing the missing items."""

    access = firm(scope="cases:read") | staff(scope="cases:read")

    case_id: str


class ListOwedDocumentation(MovingList, Query[OwedDocumentations]):
    """List cases whose work is complete but whose firm still owes documentation."""

    access = firm(scope="cases:read") | staff()

    cursor: str = Field(default="", max_length=400)
    limit: int = Field(default=25, ge=1, le=50)


class ListUncheckedDocumentation(MovingList, Query[UncheckedDocumentations]):
    """List cases with delivered documentation that awaits review, even if the work is not complete
    (staff).
    """

    access = staff()

    cursor: str = Field(default="", max_length=400)
    limit: int = Field(default=25, ge=1, le=50)


class DeliverItem(ApplicantRequest, Command[Checklist], Confirmable):
    """Deliver a documentation item as files, text or both. Raises NoSuchItem, EmptyDelivery.

    Adds to the files and the text of an earlier delivery, unless the utility returned that
    delivery. An item of photos that are taken on site is always added to.
    """

    cannot_conflict = "It adds to the item or replaces what was returned, also from offline."

    item: ItemName
    text: Annotated[str, Field(max_length=4000), Lines] = ""
    document_ids: list[str] = Field(default=[], max_length=20)
    taken: list[TakenAt] = Field(default=[], max_length=20)


class TakeBackFile(Command[Checklist]):
    """Withdraw a wrongly delivered file from a documentation item that is not yet reviewed
    (firm).
    """

    access = firm(scope="cases:write")
    cannot_conflict = "It names one file, and leaves the others."

    case_id: str
    item: ItemName
    document_id: str = Field(max_length=100)


class CheckItem(Command[Checklist], Versioned):
    """Review a documentation item: approve, return or waive it, or undo an approval (staff)."""

    access = staff(*STAFF_CORRESPONDENTS)

    case_id: str
    item: ItemName
    approved: bool | None
    """Result of the review; None undoes a mistaken approval so that the item is reviewed again."""
    reason: Annotated[str, Field(max_length=2000), Lines] = ""


class DeliverCompletion(ApplicantRequest, FirmMove):
    """Report the work complete (ferdigmelding), today unless `completed_on` is given.

    Missing documentation may follow later.
    """

    action = "deliver_completion"
    completed_on: Day | None = None
    """Completion date; defaults to today. A future date raises DateAhead."""
    text: Annotated[str, Field(max_length=4000), Lines] = ""
    """Deviations from the approved plans, and any repairs after a failed open-trench inspection
    that will not be repeated.
    """
    orders: Literal["cancel", "keep"] | None = None
    """Whether to cancel or keep outstanding orders for the work itself; required if there are
    any.
    """


class DeliverFinalDocumentation(ApplicantRequest, FirmMove):
    """Submit the complete final documentation (sluttdokumentasjon).

    Raises DocumentationIncomplete.
    """

    action = "deliver_final_documentation"
    text: Annotated[str, Field(max_length=4000), Lines] | None = None
    """Replaces the completion report's text about what was built. None leaves it unchanged."""


class ReturnDocumentation(StaffMove):
    """Return documentation items to the firm for correction, with a reason for each."""

    action = "return_documentation"
    returned: list[ReturnedItem] = Field(default=[], max_length=60)
    """Items to return, in addition to any already returned individually."""


class ApproveDocumentation(ConfirmsObjections):
    """Approve the final documentation, which ends the case.

    Raises DocumentationIncomplete, InvalidRequest with questions, and ReasonMissing if the survey
    differs from the permit and neither side has given a reason.
    """

    action = "approve_documentation"
    reason: Annotated[str, Field(max_length=2000), Lines] = ""


class OrderCompletionLetter(Command[CaseView]):
    """Order the completion letter of a case that an earlier release closed without one.

    Does nothing if the letter has been ordered. Raises ActionNotOpen unless the case is closed with
    its work completed.
    """

    access = firm(scope="cases:write")
    cannot_conflict = "Repeating it changes nothing."
    already_done = "The letter has already been ordered."

    case_id: str
