"""The input to lifecycle guards, loaded once per check."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from services.cases.contract.types.enums import AppealState, Stage, Status, Switch
from services.cases.contract.types.forms import FieldProblem
from services.cases.contract.types.parties import Standing
from services.cases.domain.transitions.base import LifecycleName
from services.chassis.messages import Actor


@dataclass(frozen=True)
class FirmRestrictions:
    """Conditions at a utility that can block a firm's actions."""

    firm_stopped: bool = False
    """Whether the applicant firm is rejected or suspended at the utility."""
    utility_opens_at: datetime | None = None
    """Go-live of the utility; None when it has always been open."""
    frozen_until: Mapping[Switch, datetime] = field(default_factory=dict)
    """The actions that active freezes block for the actor, each with its end time."""


@dataclass(frozen=True)
class GuardContext:
    """The facts about a case, the actor and the current time that guards evaluate."""

    actor: Actor
    at: datetime
    lifecycle: LifecycleName
    status: Status
    stage: Stage | None = None
    on_behalf: bool = False
    """Whether the actor is staff who register one of the applicant's actions."""
    has_earlier_decision: bool = False
    is_persons: bool = False
    """Whether the applicant is a person."""
    professions: frozenset[str] = frozenset()
    """Professions that may apply for the case type."""
    qualifications: Sequence[str | Sequence[str]] = ()
    """Qualifications required for submission; a nested list means any one of its entries."""
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    replaced_by: int | None = None
    """The newer case type version to which a draft must upgrade before submission, if any."""
    standing: Standing = "applicant"
    """The relationship of the actor's firm to the case."""
    urgent: bool = False
    """Whether the case is urgent, which gives it priority and exempts it from freezes."""
    restrictions: FirmRestrictions = FirmRestrictions()
    problems: tuple[FieldProblem, ...] = ()
    """Validation errors in a draft's form."""
    proposed_by: str | None = None
    may_decide_alone: bool = False
    """Whether the utility lets the actor decide their own proposal in this case."""
    expected_by: datetime | None = None
    """The utility's processing deadline; None while its clock is not running."""
    may_appeal: bool = False
    """Whether the case has an appealable decision, regardless of the appeal deadline."""
    is_decision_old: bool = False
    """Whether more than a year has passed since the decision."""
    appeal: AppealState | None = None
    """State of the appeal against the decision.

    A case that is itself an appeal takes it from the appealed case.
    """
    appeal_prepared: bool = False
    """Whether the letter to the appeal body has been written."""
    status_before: Status | None = None
    """The status that an appealed case returns to if the decision is upheld."""
    appeal_case_open: bool = False
    """Whether the appeal was submitted as a separate case that is still open."""
    closes_after: datetime | None = None
    """When the case may be closed as unanswered; None until the firm has been warned."""
    time_requested: bool = False
    """Whether the firm awaits an answer to a request for a later reply deadline."""
    question: bool = False
    """Whether the firm awaits an answer to a question."""
    only_accepted: bool = False
    """Whether the case is an accepted notice on which the firm has reported no work since."""
    started: bool = False
    """Whether the firm has reported that the work has started."""
    lapses_at: datetime | None = None
    work_follows: bool = False
    """Whether the case has work to order, report and document after approval."""
    orders_offered: bool = True
    """Whether the utility has the orders module switched on."""
    orders_first: bool = False
    """Whether work on the public network must be ordered before the firm may start."""
    water_left_off: bool = False
    """Whether the work is over but the water is still off, with no order to turn it on."""
    documentation_owed: tuple[str, ...] = ()
    """Outstanding documentation items and conditions that prevent the case from ending."""
    documentation_sent: bool = False
    """Whether all final documentation has been delivered to the utility."""
    duties_open: bool = False
    """Whether the firm has unfulfilled permit obligations."""
    reversal_announced: bool = False
    is_lasting: bool = False
    """Whether the case is an open permit for a period, or a registration."""
    has_refusal: bool = False
    """Whether a refused dispensation is still to be settled."""
    ended_by_staff: bool = False
    closed_by_ending: bool = False
    """Whether the case was closed because its permit was replaced or ended."""
    expires_at: datetime | None = None
    """When the draft will be deleted, once the firm has been warned."""
