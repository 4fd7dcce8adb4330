"""What follows an approval: the parts of the final documentation, and what each case still owes."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated

from pydantic import Field

from services.cases.contract.types.duties import DutyTerms
from services.cases.contract.types.enums import ItemStatus, OrderKind, Texts
from services.cases.contract.types.parties import CaseLink, FirmRef, PersonRef
from services.chassis.messages import Lines, Message
from services.chassis.messages.photos import Taken


class DocumentationPart(Message):
    """A part of the final documentation (sluttdokumentasjon), as a case type names it."""

    code: str = Field(pattern=r"^[a-z][a-z0-9_]{1,39}$")
    kind: str
    """Attachment type code of its files."""
    label: Texts
    help: Texts | None = None
    required: bool = True
    on_site: bool = False
    """Photographed before the trench is filled in: time and place are asked for."""
    shown_when: dict[str, list[str]] = {}
    """As a form field's: the part belongs only to cases that were answered so."""


class WorkTerms(Message):
    """What a case type lets a firm do, and demands of it, once its case is approved."""

    orders: list[OrderKind] = []
    orders_first: dict[OrderKind, dict[str, list[str]]] = {}
    """What must be ordered before the firm may start, when the form has one of these answers."""
    after_urgent_work: bool = False
    """A firm sends it in afterwards when the work could not wait for it."""
    urgent_answers: dict[str, str] = {}
    """What is answered beforehand then, for the firm to look over."""
    urgent_why: str = ""
    """The field that then has what had happened."""
    documentation: list[DocumentationPart] = []
    documentation_weeks: int = Field(default=2, ge=1, le=52)
    """From the day the work was completed until all parts are in."""
    duties: list[DutyTerms] = []
    """What the firm owes afterwards, also when the case has ended."""


class TakenAt(Taken):
    """The same of a photo that was delivered."""

    document_id: str = Field(max_length=100)


class ChecklistItem(Message):
    """A part of the documentation, or a condition of the decision, and how far it has come."""

    item: str
    label: Texts
    help: Texts | None = None
    kind: str = "ANNET"
    required: bool = True
    on_site: bool = False
    condition: bool = False
    """A condition the decision set; `label` is its own words."""
    status: ItemStatus = "missing"
    text: str = ""
    """What the firm wrote."""
    document_ids: list[str] = []
    taken: list[TakenAt] = []
    delivered_at: datetime | None = None
    delivered_by: PersonRef | None = None
    reason: str = ""
    """What the utility said when it returned the part, or found that it is not needed."""
    checked_at: datetime | None = None
    checked_by: PersonRef | None = None

    @property
    def is_unseen(self) -> bool:
        """Delivered, and nobody of the utility has looked at it yet."""
        return self.status == "delivered" and self.checked_at is None


class Checklist(Message):
    """Everything that must be in order before the case can end."""

    items: list[ChecklistItem]
    completed_on: date | None = None
    """When the firm said that the work was done."""
    due_at: datetime | None = None
    """When what is missing must be in; None before completion."""

    @property
    def owed(self) -> list[ChecklistItem]:
        """What the firm must still deliver."""
        return [
            each for each in self.items if each.required and each.status in {"missing", "returned"}
        ]


class OwedDocumentation(Message):
    """What is missing of the documentation of one case whose work is done."""

    case: CaseLink
    type_title: Texts
    firm: FirmRef
    place: str
    completed_on: date | None
    due_at: datetime | None
    missing: list[Texts]
    """The parts and conditions, by name."""


class OwedDocumentations(Message):
    """Soonest due first."""

    items: list[OwedDocumentation]
    next: str | None = None


class UncheckedDocumentation(Message):
    """What the firm of one case has delivered, and nobody at the utility has looked at."""

    case: CaseLink
    firm: FirmRef
    place: str
    delivered_at: datetime
    """Of the part that has waited longest."""
    parts: list[Texts]


class UncheckedDocumentations(Message):
    """Longest waiting first."""

    items: list[UncheckedDocumentation]
    next: str | None = None


class ReturnedItem(Message):
    """A part the utility sends back."""

    item: str = Field(max_length=60)
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
