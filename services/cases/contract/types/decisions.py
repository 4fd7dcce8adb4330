"""Types for proposed and final decisions."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from services.cases.contract.types.approvals import Approval
from services.cases.contract.types.effects import Drawing
from services.cases.contract.types.enums import Outcome, Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message

Ground = Literal["no_detriment", "not_notified", "invalid", "other_basis"]
"""Why a decision is reversed: forvaltningsloven section 35, first paragraph a to c, or fifth."""
NoticeOmitted = Literal["heard", "urgent", "no_address"]
"""Why no advance notice is awaited: forvaltningsloven section 16, first and third paragraphs."""


class Reversal(Message):
    """The utility's reversal of its own decision, or the advance notice of it."""

    reason: str
    at: datetime
    respond_by: date | None = None
    """The last day for comments, if advance notice was given."""
    ground: Ground | None = None
    """None until the decision is reversed."""
    notice_omitted: NoticeOmitted | None = None
    appeal_ids: list[str] = []
    """The ids of the appeal cases against it."""
    is_overturned: bool = False


class DecisionView(Message):
    """A proposed or final decision on a case."""

    outcome: Outcome | Literal["statement", "order"]
    conditions: list[str] = []
    """Conditions that the firm must document before the case can end."""
    undocumented: list[str] = []
    """Conditions that need no documentation, such as the utility's own tasks or rules to comply
    with.
    """
    text: str
    legal_basis: str = ""
    """The rules that the decision rests on. Empty in refusals from earlier releases."""
    proposed_by: PersonRef | None = None
    decided_by: PersonRef | None = None
    stands_in_for: str = ""
    """Name of the absent approver, if a substitute made the decision."""
    decided_at: datetime | None = None
    appeal_until: datetime | None = None
    appeal_body: Texts | None = Field(default=None, exclude_if=lambda body: body is None)
    """Set if the approver chose it. Otherwise the case type names it."""
    corrected_by: PersonRef | None = None
    """The person who last corrected a clerical error in the decision."""
    corrected_at: datetime | None = None
    corrected: str = ""
    """Description of the latest correction."""
    drawings: list[Drawing] = Field(default=[], exclude_if=lambda drawings: not drawings)
    """The versions that an approval covers. Empty in decisions from earlier releases."""
    reversal: Reversal | None = Field(default=None, exclude_if=lambda given: given is None)

    @property
    def all_conditions(self) -> list[str]:
        """All conditions, in the order in which the decision letter lists them."""
        return [*self.conditions, *self.undocumented]


class ReturnedView(Message):
    """An approver's rejection of a proposed decision, with the reason."""

    by: PersonRef
    at: datetime
    reason: str


class ProposalView(DecisionView):
    """A proposed decision. It is retained when declined, so that the caseworker can revise it."""

    proposed_at: datetime | None = None
    """When the decision was proposed; None for proposals from earlier releases."""
    returned: ReturnedView | None = None
    """The approver's rejection, until a new proposal is made."""
    news_since: bool = False
    """Whether the firm has submitted anything since the proposal was made."""


class PermitSummary(Message):
    """What an approval covers and requires, for the letter that gives it."""

    approval: Approval | None = None
    """None in events from earlier releases."""
    answers: list[tuple[Texts, Texts]]
    """The label and value of each technical answer."""
    drawings: list[tuple[Texts, Texts]] = []
    """The label and version of each drawing."""
    held_by: list[str] = []
    """The numbers of the cases that the work must wait for."""
    documentation: list[Texts]
    """The required final documentation."""
    optional_documentation: list[Texts] = []
    conditions_to_document: int = 0
    """How many of the conditions, from the first, the firm must document."""
    start_by: datetime | None
    duties: list[tuple[Texts, datetime, int | None]] = []
    """The label, next deadline and interval in months of each obligation from the approval."""


class DeemedGrant(Message):
    """When an undecided application may count as granted under forurensningsforskriften."""

    at: datetime
    section: str
    has_passed: bool
