"""Events about decisions and preliminary statements."""

from __future__ import annotations

from datetime import date, datetime
from typing import ClassVar, Literal

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.decisions import DeemedGrant, PermitSummary
from services.cases.contract.types.enums import Outcome, Texts
from services.cases.contract.types.fees import Fee
from services.cases.contract.types.parties import ClientView, PersonRef


class DecisionProposed(CaseEvent):
    """A decision was proposed and awaits an approver."""

    outcome: Outcome
    proposed_by: PersonRef | None = None
    """Author of the proposal; None in events from earlier releases."""
    away: list[str] = []
    """Ids of the approvers who are currently absent."""
    may_decide_alone: bool = False
    """Whether the author may approve the proposal, so that it waits for nobody else."""


class ProposalDeclined(CaseEvent):
    """The approver declined a proposed decision. Events from earlier releases lack the names."""

    proposed_by: PersonRef | None = None
    declined_by: PersonRef | None = None
    reason: str = ""


class ProposalTakenBack(CaseEvent):
    """A proposed decision was withdrawn and no longer awaits approval."""


class DecisionEvent(CaseEvent):
    """Base class of events that carry the content of a new or corrected decision."""

    unaudited: ClassVar[frozenset[str]] = frozenset(
        {"text", "legal_basis", "client", "permit", "fee"}
    )
    outcome: Outcome
    conditions: list[str]
    text: str
    legal_basis: str = ""
    decided_by: PersonRef
    stands_in_for: str = ""
    decided_at: datetime
    appeal_until: datetime | None
    appeal_weeks: int | None = None
    appeal_body: Texts | None = None
    """Name of the body that decides appeals."""
    client: ClientView | None = None
    permit: PermitSummary | None = None
    """None unless the case is approved."""
    fee: Fee | None = None


class DecisionRecorded(DecisionEvent):
    """The utility made a decision on the case."""

    earlier_decided_at: datetime | None = None
    """The date of the decision that this one replaces."""


class ReversalHandled(CaseEvent):
    """The utility reversed its decision, gave advance notice of that, or dropped the notice."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"reason"})
    step: Literal["announced", "dropped", "reversed"]
    reason: str
    respond_by: date | None = None


class DecisionCorrected(DecisionEvent):
    """A clerical error in a decision was corrected.

    Carries the new text; the decision date is unchanged.
    """

    reason: str
    """Description of the correction."""
    corrected_by: PersonRef
    corrected_at: datetime
    appeal_anew: bool
    """Whether the appeal period restarts from the correction."""


class StatementGiven(CaseEvent):
    """The utility answered a request for a preliminary statement."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"text", "client", "answers"})
    answers: list[tuple[Texts, Texts]] = []
    """The label and value of each answer that the statement is about."""
    conditions: list[str]
    text: str
    given_by: PersonRef
    given_at: datetime
    client: ClientView | None = None


class DecisionReminded(CaseEvent):
    """The firm has not opened a decision letter within a week, and is due a second notification."""

    issued_at: datetime


class DeemedGrantWarned(CaseEvent):
    """An undecided application will soon count as granted, or may now do so."""

    unaudited: ClassVar[frozenset[str]] = frozenset({"grant"})
    grant: DeemedGrant
