"""Types for the final documentation that follows an approval."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Annotated

from pydantic import Field

from services.cases.contract.types.authors import Authored
from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import ItemStatus, OrderKind, Texts
from services.cases.contract.types.objections import ObjectionKind
from services.cases.contract.types.parties import (
    ApplicantView,
    CaseLink,
    FirmRef,
    PersonRef,
    firm_as_applicant,
)
from services.chassis.messages import Lines, Message
from services.chassis.messages.photos import Taken


class DocumentationPart(Message):
    """Definition of a final documentation item (sluttdokumentasjon) in a case type."""

    code: str = Field(pattern=r"^[a-z][a-z0-9_]{1,39}$")
    kind: str
    """Attachment type code of the item's files."""
    label: Texts
    help: Texts | None = None
    required: bool = True
    on_site: bool = False
    """Whether the item is photographed before the trench is backfilled; time and location are then
    requested.
    """
    shown_when: dict[str, list[str]] = {}
    """Form answers for which the item applies, in the format of `FieldView.shown_when`.

    It may also name a column (`pipes.service`), or another field: `yes` if that is answered.
    """
    unless: dict[str, list[str]] = {}
    """Form answers for which the item does not apply after all."""


class DoneReport(Message):
    """Form answers by which a notice reports its work as already done."""

    date: str
    """Name of the date field that gives the day on which the work was done."""
    when: dict[str, list[str]] = {}
    """Form answers for which the entry applies, in the format of `FieldView.shown_when`."""
    answered: list[str] = []
    """Names of other fields that must be answered."""
    documentation: dict[str, str] = {}
    """The attachment field whose files deliver each documentation item, by item code."""

    @property
    def fields(self) -> list[str]:
        """The names of all fields that must be answered."""
        return [self.date, *self.answered, *self.documentation.values()]


class WorkTerms(Message):
    """What a firm may order and must deliver once a case of this type is approved."""

    orders: list[OrderKind] = []
    orders_unless: dict[OrderKind, dict[str, list[str]]] = {}
    """Form answers for which a kind of work cannot be ordered after all."""
    orders_first: dict[OrderKind, dict[str, list[str]]] = {}
    """Orders required before the work may start, each with the form answers that make it
    required.
    """
    after_urgent_work: bool = False
    """Whether this case type is the one to submit after emergency work."""
    urgent_answers: dict[str, str] = {}
    """Answers prefilled in a draft created after emergency work, for the firm to review."""
    urgent_why: str = ""
    """The field prefilled with the description of the emergency."""
    documentation: list[DocumentationPart] = []
    documentation_weeks: int = Field(default=2, ge=1, le=52)
    """Weeks from completion of the work until all documentation is due."""
    duties: list[DutyTerms] = []
    """Permit obligations, which continue after the case has ended."""
    reported_done: list[DoneReport] = []
    """Ways to report the work as done in the notice itself, which then closes on acceptance."""


class TakenAt(Taken):
    """Time and location at which a delivered photo was taken."""

    document_id: str = Field(max_length=100)


class ChecklistItem(Authored):
    """A documentation item or decision condition in a case's checklist, with its status."""

    item: str
    label: Texts
    help: Texts | None = None
    kind: str = "ANNET"
    required: bool = True
    on_site: bool = False
    condition: bool = False
    """Whether the item is a condition of the decision; `label` is then the condition's text."""
    status: ItemStatus = "missing"
    text: str = ""
    """The firm's text for the item."""
    document_ids: list[str] = []
    taken: list[TakenAt] = []
    delivered_at: datetime | None = None
    delivered_by: PersonRef | None = None
    reason: str = ""
    """The utility's reason for returning or waiving the item."""
    checked_at: datetime | None = None
    checked_by: PersonRef | None = None
    """None again after a new delivery, while `checked_at` remains."""
    was_approved: bool = False
    """Whether more has been delivered since an approval, so that it must be checked again."""

    @property
    def is_unseen(self) -> bool:
        """Whether the item is delivered but not yet reviewed by the utility."""
        return self.status == "delivered" and not self.was_approved

    def allows_take_back(self, *, is_submitted: bool) -> bool:
        """Whether the firm may withdraw a file. Submitted documentation must stay complete."""
        return self.is_unseen and (not is_submitted or len(self.document_ids) > 1)

    @property
    def is_waived(self) -> bool:
        """Whether the item was approved although nothing was delivered."""
        return self.status == "approved" and self.delivered_at is None


class Checklist(Message):
    """The documentation items and conditions that must be approved before a case can end."""

    items: list[ChecklistItem]
    completed_on: date | None = None
    """Completion date of the work, as reported by the firm."""
    due_at: datetime | None = None
    """Deadline for the missing items; None until the work is reported complete."""

    @property
    def owed(self) -> list[ChecklistItem]:
        """The required items that are missing, and all those that the firm must correct."""
        return [
            each
            for each in self.items
            if each.status == "returned" or (each.required and each.status == "missing")
        ]


class OwedDocumentation(Message):
    """The missing documentation of one case whose work is complete."""

    case: CaseLink
    type_title: Texts
    firm: FirmRef
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    place: str
    completed_on: date | None
    due_at: datetime | None
    missing: list[Texts]
    """Labels of the missing items and conditions."""
    objection_kinds: list[ObjectionKind] = []
    """As in `CaseRow`."""


class OwedDocumentations(Message):
    """A page of cases with missing documentation, earliest deadline first."""

    items: list[OwedDocumentation]
    next: str | None = None


class UncheckedDocumentation(Message):
    """One case's delivered documentation that the utility has not yet reviewed."""

    case: CaseLink
    firm: FirmRef
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    place: str
    delivered_at: datetime
    """Delivery time of the oldest unreviewed item."""
    parts: list[Texts]
    objection_kinds: list[ObjectionKind] = []
    """As in `CaseRow`."""


class UncheckedDocumentations(Message):
    """A page of cases with unreviewed documentation, longest waiting first."""

    items: list[UncheckedDocumentation]
    next: str | None = None


class ReturnedItem(Message):
    """A documentation item that the utility returns for correction."""

    item: str = Field(max_length=60)
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


DEVIATIONS_KIND = "AVVIK"


def built_remark(
    steps: Iterable[tuple[datetime, str, Mapping[str, object]]], checklist: Checklist
) -> str:
    """Return the firm's description of what it built, from a history's times, actions and facts.

    It joins the completion report's text and the note on deviations. A correction replaces both.
    """
    remark: object = ""
    notes = [x for x in checklist.items if x.kind == DEVIATIONS_KIND and x.status != "returned"]
    for at, action, facts in steps:
        if action == "deliver_completion":
            remark = facts.get("reason")
        elif action == "deliver_final_documentation" and "reason" in facts:
            remark = facts["reason"]
            notes = [each for each in notes if each.delivered_at and each.delivered_at > at]
    texts = dict.fromkeys([str(remark or ""), *(each.text for each in notes)])
    return "\n\n".join(filter(None, texts))
