"""Types for a case's list row, detail view and timeline."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from pydantic import ConfigDict, Field

from services.cases.contract.types.absences import AbsenceView
from services.cases.contract.types.actions import ActionView
from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.approvals import Approval, Meaning
from services.cases.contract.types.authors import Authored
from services.cases.contract.types.case_rules import IntakeRules, RuleRef
from services.cases.contract.types.completion import Checklist
from services.cases.contract.types.decisions import DecisionView, DeemedGrant, ProposalView
from services.cases.contract.types.deficiencies import DeficiencyView, PreparedLetter
from services.cases.contract.types.drafts import Edited, Origin
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.effects import CaseEffect, Drawing
from services.cases.contract.types.enums import (
    CaseClass,
    DueKind,
    Effect,
    FirmTask,
    IntakeChannel,
    OrderKind,
    Outcome,
    Stage,
    Status,
    Texts,
    WaitingOn,
)
from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.firm_requests import FirmRequestView, TimeLimit
from services.cases.contract.types.forms import AnswerWarning
from services.cases.contract.types.meters import MeterWork
from services.cases.contract.types.objections import Objection, ObjectionKind
from services.cases.contract.types.opinions import OpinionView
from services.cases.contract.types.orders import OrderView
from services.cases.contract.types.owners import OwnerAction, OwnerView, RepairNotice, RepairOrder
from services.cases.contract.types.parties import (
    ApplicantView,
    CaseLink,
    ClientView,
    FirmRef,
    PartyView,
    PersonRef,
    Standing,
    ZoneView,
    firm_as_applicant,
)
from services.cases.contract.types.publishing import NewerVersion
from services.chassis.messages import Message
from services.chassis.norway import Property


class MatchedAnswer(Message):
    """A form answer that matched a search. A long answer is cut to the words around the match."""

    label: Texts
    value: str


def first_ahead(now: datetime, *times: datetime | None) -> datetime | None:
    return next((each for each in times if each and each > now), None)


class CaseRow(Message):
    """Summary of a case, as shown in lists."""

    model_config = ConfigDict(extra="ignore")  # a stored snapshot can have retired fields

    case_id: str
    number: str | None
    type: str
    type_title: Texts
    title: str
    status: Status
    waiting_on: WaitingOn
    firm: FirmRef
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    place: str
    customer: str = ""
    """Name of the client (tiltakshaver) in the form."""
    own_reference: str = ""
    """The firm's own reference for the job, from the form."""
    fitter: str = ""
    """Name of the person responsible for the work on site, from the form."""
    tasks: list[FirmTask] = []
    """What the firm must do on the case; set only in a firm's lists."""
    zone: str | None
    zone_name: str = ""
    """Name of the zone; empty for the manual routing queue, which has no name."""
    caseworker: PersonRef | None
    submitted_at: datetime | None
    expected_by: datetime | None
    """The utility's deadline for its answer, which stays when it has passed."""
    estimated_by: datetime | None = None
    """When the applicant has been told to expect the answer, if that is not `expected_by`."""
    due_at: datetime | None
    due_kind: DueKind | None = None
    deemed_at: datetime | None = None
    """When the undecided application may count as granted; visible to staff only."""
    updated_at: datetime
    version: int
    version_token: str = ""
    """Send it with an action, which is then refused if the case has changed since."""
    urgent: bool = False
    """Whether the firm marked the case as urgent."""
    edited: Edited | None = None
    """Author and time of the draft's last save."""
    question: bool = False
    """Whether a question from the firm awaits an answer."""
    noted: bool = False
    """Whether the status `approved` means that a notice was accepted, without a decision."""
    stage: Stage | None = None
    meaning: Meaning | None = None
    """What the approval means; None before the case is approved, or if an earlier release did."""
    unread: int = 0
    """Number of case messages that the caller has not read."""
    news: bool = False
    """Whether the other side has changed the case since the caller last viewed it; set only in
    lists.
    """
    found_in: str = ""
    """The values of `matched_answers` as one line."""
    matched_answers: list[MatchedAnswer] = []
    """Up to three form answers that matched the search; set only in lists."""
    found_in_message: str = ""
    """Excerpt of the latest message that matched the search; set only in lists."""
    proposed_outcome: Outcome | None = None
    """The outcome that awaits approval; set only in lists, for staff."""
    proposal_returned: bool = False
    """Whether an approver has sent the proposal back; set only in lists, for staff."""
    objection_kinds: list[ObjectionKind] = []
    """The kinds of objection that the case has; for staff only, and not for API keys."""

    def promised_by(self, now: datetime) -> datetime | None:
        """Return when the applicant can expect an answer; never a time that has passed."""
        return first_ahead(now, self.estimated_by, self.expected_by)

    @property
    def queue_due(self) -> datetime | None:
        """The deadline that staff sort by: the waiting side's, or an earlier deemed grant."""
        due = {"firm": self.due_at or self.expected_by, "utility": self.expected_by}
        return min(filter(None, (due.get(self.waiting_on), self.deemed_at)), default=None)


class CasePage(Message):
    """One page of a case list; `next` is the cursor of the following page."""

    items: list[CaseRow]
    next: str | None = None
    searched_for: str = ""
    """Similar street names that were searched instead, when the typed query had no matches."""
    total: int | None = None
    """Number of cases on all pages, if `with_total` was set; 1001 means more than 1000."""


class CaseView(CaseRow):
    """Full details of a case, as shown on its page."""

    utility: str
    type_version: int
    case_class: CaseClass
    created_at: datetime
    received_at: datetime | None
    complete_at: datetime | None
    zone_contact: ZoneView | None
    values: dict[str, Any]
    withheld_fields: list[str] = []
    """The fields that `values` lacks because their journal entry is shielded from firms."""
    unfinished: dict[str, Any] = {}
    """A draft's incomplete or invalid input, as typed, by field name."""
    origin: Origin
    channel: IntakeChannel | None = None
    """How the application came, if not through the full form or the API."""
    properties: list[Property]
    deficiencies: list[DeficiencyView]
    prepared: PreparedLetter | None = None
    """The draft deficiency letter; visible to staff only."""
    proposal: ProposalView | None
    """The proposed decision, until the case is decided; visible to staff only."""
    away: list[AbsenceView] = []
    """Absences of approvers while a proposal is pending; visible to staff only."""
    waits_for_absent: bool = False
    """Whether every approver who could decide the proposal is absent; visible to staff only."""
    intake_rules: IntakeRules | None = None
    """The routing and acceptance rules that matched the case; visible to staff only."""
    accepted_by_rule: RuleRef | None = None
    """The rule by which the notice was accepted automatically."""
    closes_on_acceptance: bool = False
    """Whether the case is a notice that awaits acceptance and reports its work as done."""
    approval: Approval | None = None
    """What approving the case means; None for an appeal or a repair order."""
    needs_decision: bool = False
    """Whether the form asks for a dispensation, so that even a notice takes a decision."""
    awaits_document: bool = False
    """Whether the case asks for a document, such as a map, that the utility has not yet added."""
    meter_warnings: list[AnswerWarning] = []
    """Meter numbers that conflict with an earlier case or each other; visible to staff only."""
    meter_work: MeterWork | None = None
    opinions: list[OpinionView] = []
    """Requests for other units' opinions, oldest first; visible to staff only."""
    objections: list[Objection] = []
    """What must be confirmed before a decision; for staff only, and not for API keys."""
    acceptance_blocked_by: list[ObjectionKind] = []
    """The objections that prevented automatic acceptance; visible like `objections`."""
    decision: DecisionView | None
    earlier_decisions: list[DecisionView] = []
    """Decisions superseded by a reopening, a reversal or an appeal, oldest first."""
    appeal: AppealView | None = None
    """The appeal against the decision.

    For a case that is itself an appeal, set while the appealed case awaits the outcome.
    """
    started_at: datetime | None = None
    """When the firm reported that the approved work had started."""
    lapses_at: datetime | None = None
    """When the approval lapses if the work has not started."""
    completed: bool = False
    """Whether the case is closed with its work completed, which entitles it to a completion
    letter.
    """
    completion_letter_at: datetime | None = None
    """When that letter was ordered; None if an earlier release closed the case."""
    requests: list[FirmRequestView] = []
    """Requests for more time or a takeover, newest first; for the applicant and staff only."""
    time_limit: TimeLimit | None = None
    """The deadline that the applicant can now ask to have extended; for the applicant and staff."""
    checklist: Checklist = Checklist(items=[])
    """Documentation required before an approved case can end; empty before approval."""
    orders: list[OrderView] = []
    """Work orders of an approved case, sorted by time."""
    water_off: bool = False
    """Whether a shut-off is done, and no turn-on since."""
    turn_on_missing: bool = False
    """Whether the water is shut off with no order to turn it back on."""
    inspect_again: bool = False
    """Whether the latest open-trench inspection failed and no new inspection is ordered."""
    orders_first: list[Texts] = []
    """Titles of the order kinds that must be ordered before the approved work may start."""
    duties: list[DutyView] = []
    """Permit obligations, both open and fulfilled, sorted by due date."""
    order_kinds: list[OrderKind] = []
    """Kinds of work that can be ordered once the case is approved."""
    parties: list[PartyView] = []
    """The applicant, then the invited firms.

    Other firms' answers to invitations are hidden from invited firms.
    """
    standing: Standing = "applicant"
    """The caller's relationship to the case, which determines their access."""
    client: ClientView | None = None
    """The client (tiltakshaver) named in the form, for whom the applicant firm does the work."""
    contact: PersonRef | None = None
    """The applicant firm's contact person."""
    continues: CaseLink | None = None
    """The earlier case whose work this case takes over."""
    follows: CaseLink | None = None
    """The case that the form refers to, if the caller may see it."""
    effect: Effect | None = None
    """What this case does to the case that its form refers to."""
    effects: list[CaseEffect] = []
    """What other cases, or staff, now do to this case, in the order of their numbers."""
    drawings: list[Drawing] = []
    """The drawings that apply, with approved revisions; before an approval, those submitted."""
    replaces_drawings: list[str] | None = None
    """For a revision, the `first_version` of each drawing that it replaces; see `SubmitCase`."""
    ex_officio: bool = False
    """Whether the utility started the case itself, as it does a repair order."""
    owner: OwnerView | None = None
    """None if the case does not involve the owner."""
    owner_actions: list[OwnerAction] = []
    """What the caller may now send to or for the owner."""
    repair: RepairOrder | None = None
    repair_notice: RepairNotice | None = None
    """Set if the case reports work after a repair order."""
    deemed_grant: DeemedGrant | None = None
    """Visible to staff only."""
    charged_ore: int = 0
    """Fees for the case and its orders with VAT, for a firm its own. Set only by `GetCase`."""
    sees_pipes: bool = False
    """Whether the caller is the applicant firm, and may now get the pipes around the case."""
    exemptions: list[ExemptionView] = []
    """Active freeze exemptions for the case or its firm."""
    former_until: datetime | None = None
    """When the caller's firm lost the case, if it did; the view then shows the case as of that
    time.
    """
    actions: list[ActionView]
    applicant_actions: list[ActionView] = []
    """The applicant's actions, which the caller may register on their behalf; for staff only."""
    awaits_notice: bool = False
    """Whether the decision has yet to be posted, so that its appeal period has not begun."""
    listed_fee_ore: int | None = None
    """The price with VAT of an application that staff registered; 0 if it has none. For staff."""
    newer: NewerVersion | None = None
    """For a draft whose case type has a newer version: the changes, and the answers an upgrade
    would drop.
    """
    sequence: int


class TimelineEntry(Authored):
    """One entry in a case's timeline."""

    at: datetime
    action: str
    status: Status
    by: str
    """Name of the actor; empty for the system."""
    by_firm: bool = False
    facts: dict[str, Any] = {}


class Timeline(Message):
    """A case's timeline, oldest entry first."""

    items: list[TimelineEntry]
