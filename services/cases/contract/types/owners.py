"""The property owner's part in a case, and repair orders. See docs/owners.md."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from services.cases.contract.types.enums import Outcome, Status, Texts
from services.cases.contract.types.fees import Fee
from services.chassis.messages import Message

OwnerState = Literal["waiting", "confirmed", "signed", "objected", "informed"]
"""`signed` is an uploaded signature. `informed` is an owner with nothing to confirm."""
RepairKind = Literal["leak", "separation", "meter", "separator", "other"]


class OwnerView(Message):
    """The owner's answer, and where their links are sent."""

    state: OwnerState
    contact: str = ""
    """A mobile number or e-mail address, masked for firms; empty until a link is sent."""
    answered_at: datetime | None = None


class RepairOrder(Message):
    """An advance notice, and the order that may follow it."""

    incident: str = ""
    respond_by: date
    """The last day for comments on the advance notice."""
    ordered_at: datetime | None = None
    repair_by: date | None = None
    text: str = ""
    legal_basis: str = ""
    appeal_until: datetime | None = None
    closed_by: str = ""
    """Id of the case that reported the work as completed."""


class OwnerDecision(Message):
    """A decision or order, as the owner reads it."""

    outcome: Outcome | Literal["statement", "order"]
    text: str
    conditions: list[str] = []
    legal_basis: str
    appeal_until: datetime | None
    """The applicant's deadline. The owner's runs from when they learn of the decision."""
    appeal_weeks: int | None = None
    appeal_body: Texts | None


class OwnerPage(Message):
    """Everything that an owner's link shows."""

    case_id: str
    number: str
    type_title: Texts
    summary: Texts
    place: str
    firm: str
    fee: Fee | None
    status: Status
    noted: bool
    state: OwnerState
    may_answer: bool
    description: str = ""
    respond_by: date | None = None
    """Set only for a repair order, like `description` and `repair_by`."""
    repair_by: date | None = None
    decision: OwnerDecision | None
