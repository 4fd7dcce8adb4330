"""A case, in a list and by itself."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from pydantic import AliasChoices, Field, computed_field, model_validator

from services.cases.contract.types.absences import AbsenceView
from services.cases.contract.types.actions import (
    ActionView as ActionView,  # noqa: PLC0414 - its deprecated import path
)
from services.cases.contract.types.appeals import AppealView
from services.cases.contract.types.completion import Checklist
from services.cases.contract.types.decisions import DecisionView, ProposalView
from services.cases.contract.types.deficiencies import DeficiencyView, PreparedLetter
from services.cases.contract.types.drafts import Edited, Origin
from services.cases.contract.types.duties import DutyView
from services.cases.contract.types.enums import CaseClass, OrderKind, Status, Texts, WaitingOn
from services.cases.contract.types.exemptions import ExemptionView
from services.cases.contract.types.orders import OrderView
from services.cases.contract.types.parties import (
    CaseLink,
    ClientView,
    FirmRef,
    PartyView,
    PersonRef,
    Standing,
    ZoneView,
)
from services.cases.contract.types.publishing import NewerVersion
from services.chassis.messages import Message
from services.chassis.norway import Property


class CaseRow(Message):
    """A case in a list."""

    case_id: str
    number: str | None
    type: str
    type_title: Texts
    title: str
    status: Status
    waiting_on: WaitingOn = Field(validation_alias=AliasChoices("waiting_on", "ball"))
    firm: FirmRef
    place: str
    zone: str | None
    zone_name: str = ""
    """Empty for the zone that distributes by hand, which nobody has named."""
    caseworker: PersonRef | None
    submitted_at: datetime | None
    expected_by: datetime | None
    due_at: datetime | None
    updated_at: datetime
    version: int
    urgent: bool = False
    """The firm says that it cannot wait."""
    edited: Edited | None = None
    """Who saved a draft last."""
    question: bool = False
    """The firm has asked something, and waits for an answer."""
    unread: int = 0
    """Messages of the dialogue that the reader has not read."""
    news: bool = False
    """The other side has done something since one looked; in lists only."""
    found_in: str = ""
    """The words of the answers in which a search found the case; in lists only."""

    @computed_field(json_schema_extra={"deprecated": True})  # type: ignore[prop-decorator]  # as pydantic documents it
    @property
    def ball(self) -> WaitingOn:
        """Deprecated name of `waiting_on`."""
        return self.waiting_on

    @model_validator(mode="before")
    @classmethod
    def _drop_duplicate_ball(cls, data: Any) -> Any:
        """A serialised row has both names, and the second would be refused as an extra field."""
        if isinstance(data, dict) and "waiting_on" in data and "ball" in data:
            return {name: value for name, value in data.items() if name != "ball"}
        return data


class CasePage(Message):
    """A page of a list; `next` is the cursor of the following one."""

    items: list[CaseRow]
    next: str | None = None
    searched_for: str = ""
    """When nothing was found: the street names nearest to what was typed, which were found."""


class CaseView(CaseRow):
    """A case page."""

    utility: str
    type_version: int
    case_class: CaseClass
    created_at: datetime
    received_at: datetime | None
    complete_at: datetime | None
    zone_contact: ZoneView | None
    values: dict[str, Any]
    unfinished: dict[str, Any] = {}
    """What a draft has that is no answer yet, by field, as it was typed."""
    origin: Origin
    properties: list[Property]
    deficiencies: list[DeficiencyView]
    prepared: PreparedLetter | None = None
    """The letter being written; the utility's own."""
    proposal: ProposalView | None
    """Until it is decided; the utility's own."""
    away: list[AbsenceView] = []
    """Approvers who are away while a proposal waits; the utility's own."""
    waits_for_absent: bool = False
    """Everybody who could decide the proposal is away; the utility's own."""
    decision: DecisionView | None
    earlier_decisions: list[DecisionView] = []
    """Put aside by a reopening or an appeal, oldest first."""
    appeal: AppealView | None = None
    """Of the decision; of a case that is an appeal, while the case it is about waits for it."""
    started_at: datetime | None = None
    """When the firm told that the approved work had begun."""
    lapses_at: datetime | None = None
    """When an approval that nobody uses lapses."""
    checklist: Checklist = Checklist(items=[])
    """What must be in order before an approved case can end; empty before an approval."""
    orders: list[OrderView] = []
    """By time; those of an approved case."""
    turn_on_missing: bool = False
    """The water is off, and nobody has ordered it on again."""
    inspect_again: bool = False
    """The open trench was not in order when it was last looked at, and nobody is to come again."""
    orders_first: list[Texts] = []
    """What must be ordered before the approved work may start."""
    duties: list[DutyView] = []
    """What the approval obliges the firm to afterwards, by when it is due; done ones too."""
    order_kinds: list[OrderKind] = []
    """What may be ordered for a case of the type, once it is approved."""
    parties: list[PartyView] = []
    """The applicant first, then those invited; what others answered is the applicant's to see."""
    standing: Standing = "applicant"
    """What the reader is on the case."""
    client: ClientView | None = None
    """Whom it is for, as the form says; the applicant is a professional firm."""
    contact: PersonRef | None = None
    """Who acts for the applicant."""
    continues: CaseLink | None = None
    """The case whose work this one takes over."""
    follows: CaseLink | None = None
    """The case its form says it is about, where the reader may see it."""
    exemptions: list[ExemptionView] = []
    """What lets the case, or its firm, through a freeze now."""
    former_until: datetime | None = None
    """Set when the reader's firm has left the case: this is how it looked then."""
    actions: list[ActionView]
    newer: NewerVersion | None = None
    """A draft's type has a newer version: what changed, and what would be dropped."""
    sequence: int


class TimelineEntry(Message):
    """One step of the case's progress."""

    at: datetime
    action: str
    status: Status
    by: str
    """Empty: the system itself."""
    facts: dict[str, Any] = {}


class Timeline(Message):
    """Oldest first."""

    items: list[TimelineEntry]
