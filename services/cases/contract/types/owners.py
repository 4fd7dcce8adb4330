"""The property owner's part in a case, and repair orders. See docs/owners.md."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from services.cases.contract.types.decisions import Reversal
from services.cases.contract.types.effects import CaseEffect
from services.cases.contract.types.enums import Outcome, RepairStage, Status, Texts
from services.cases.contract.types.fees import Fee
from services.cases.contract.types.parties import CaseLink, PersonRef, ZoneView
from services.chassis.messages import Message
from services.chassis.norway import Property

OwnerState = Literal["waiting", "confirmed", "signed", "objected", "informed"]
"""`signed` is an uploaded signature. `informed` is an owner with nothing to confirm."""
RepairKind = Literal["leak", "separation", "meter", "separator", "other"]


OWNER_LETTERS = (
    "advance_notice",
    "repair_order",
    "decision",
    "acceptance",
    "statement",
    "completion",
)
"""The kinds of letter that an owner gets."""
AppealBody = Literal["municipal", "county_governor"]
OwnerAction = Literal["link", "choose_recipient", "signature"]
"""Send a link; send it to another recipient than the present one; submit a signed authority."""
VoidReason = Literal["", "changed", "other_recipient", "file_pending", "file_rejected"]
OwnerOutcome = Literal[
    "handling", "approved", "accepted", "refused", "statement", "completed", "closed", "withdrawn",
    "lapsed", "advance_notice", "ordered", "overdue", "fulfilled", "repaired", "revoked",
]  # fmt: skip
"""The state of a case as its owner sees it, whether or not it is under appeal.

`repaired` is an advance notice that was followed before any order was issued.
"""
AppealResult = Literal["", "upheld", "rejected"]
OwnerNews = Literal[
    OwnerOutcome,
    "reopened",
    "upheld",
    "set_aside",
    "resumed",
    "corrected",
    "held",
    "released",
    "may_be_reversed",
    "not_reversed",
]


class OwnerAnswerView(Message):
    """An answer that the owner gave, or a signature that the firm submitted."""

    kind: Literal["confirmed", "signed", "objected"]
    at: datetime
    recipient: str
    """Where the link was sent, masked for firms. Empty for a signature."""
    firm: str
    reason: str = ""
    void: VoidReason = ""
    """Why it does not confirm the case now: `changed` is another firm, owner, property or work."""


class OwnerView(Message):
    """The state that follows from the owner's answers, and where their links are sent."""

    state: OwnerState
    contact: str = ""
    """A mobile number or e-mail address, masked for firms; empty if none is known."""
    answered_at: datetime | None = None
    sent_at: datetime | None = None
    """When this recipient was last sent a link."""
    answers: list[OwnerAnswerView] = []
    """Oldest first."""


class RepairOrder(Message):
    """An advance notice, and the order that may follow it."""

    incident: str = ""
    water_off: bool = False
    """Whether the water is off after that incident."""
    respond_by: date
    """The last day for comments on the advance notice."""
    ordered_at: datetime | None = None
    repair_by: date | None = None
    text: str = ""
    legal_basis: str = ""
    appeal_until: datetime | None = None
    appeal_body: AppealBody | None = None
    closed_by: str = ""
    """Id of the first accepted notice of completed work."""
    notices: list[CaseLink] = []
    """The accepted notices. The order is fulfilled while it has any."""


class RepairDemand(Message):
    """What an order demands, for a plumber who knows its number and address."""

    number: str
    stage: RepairStage
    kind: RepairKind
    property: Property
    text: str | None
    """None if it is shielded."""
    due_on: date
    """The last day for the repair or, before the order is issued, for comments."""
    is_issued: bool
    water_off: bool = False
    """Whether the utility has shut off the water, and will turn it on after the repair."""
    notice_type: str
    """The case type with which the work is reported."""


class RepairNotice(Message):
    """The order that a notice of completed work fulfils when it is accepted."""

    order: RepairDemand | None = None
    """None if there is no such order. Firms get a guessed one only once the notice is accepted."""
    order_id: str = ""
    """The order's case, which only staff can open."""
    is_accepted: bool = False
    """Whether the notice counts for the order now."""
    is_guess: bool = False
    """Whether the number is wrong, and this is the only open order of its kind at the address."""


class RepairOrderRow(Message):
    """A repair order in the staff's list."""

    case_id: str
    number: str
    place: str
    owner: str
    kind: RepairKind
    stage: RepairStage
    due_on: date
    responsible: PersonRef | None


class RepairOrderPage(Message):
    """One page of repair orders; `next` is the cursor of the following page."""

    items: list[RepairOrderRow]
    next: str | None = None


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
    corrected: str = ""
    """What the latest correction changed."""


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
    outcome: OwnerOutcome = "handling"
    reversal: Reversal | None = None
    """The advance notice of a reversal, or the reversal until there is a new decision."""
    held_by: list[CaseEffect] = []
    """The cases that the work must wait for."""
    work: str = ""
    """The application's kind of work, and its description."""
    answer: OwnerAnswerView | None = None
    """This recipient's latest answer, if it still applies."""
    is_asked_again: bool = False
    """Whether the case has changed since this recipient confirmed it."""
    appeal_result: AppealResult = ""
    """How an appeal against the present decision was lost, if one was."""
    has_earlier_decision: bool = False
    reports_repair: bool = False
    """Whether the case is a notice of work after a repair order."""
    answer_by: date | None = None
    letters: dict[str, str] = {}
    """The document ids of the letters that apply, by kind."""
    order: RepairDemand | None = None
    """The repair order that the case reports work on."""
    zone: ZoneView | None = None
