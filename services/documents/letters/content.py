"""The data of each kind of letter, taken from the event that triggered the letter."""

from __future__ import annotations

from datetime import date, datetime
from typing import ClassVar

from pydantic import BaseModel, ConfigDict

from services.cases.contract.events.completion import CompletionSummary, DutyDue
from services.cases.contract.types.approvals import Approval
from services.cases.contract.types.case_rules import RuleRef
from services.cases.contract.types.decisions import PermitSummary
from services.cases.contract.types.effects import CaseEffect
from services.cases.contract.types.enums import Outcome, Severity, Texts
from services.cases.contract.types.fees import Fee
from services.cases.contract.types.parties import ClientView, FirmRef, ZoneView
from services.chassis.i18n import Language, last_day
from services.chassis.messages.as_built import SurveyDeviation
from services.documents.contract.types import FirmDecision, LetterKind


def _day_ahead(deadline: datetime | None, dated: datetime) -> date | None:
    return last_day(deadline) if deadline and deadline > dated else None


class LetterContent(BaseModel):
    """Base class of letter data. Stored as JSON with the letter job; unknown fields are ignored."""

    model_config = ConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    kind: ClassVar[LetterKind]
    document_kind: ClassVar[str]
    """The letter's document kind in the journal."""

    dated: datetime
    number: str
    type_title: Texts
    title: str
    place: str
    firm: FirmRef
    attention: str = ""
    """The name of the firm's contact person."""
    own_reference: str = ""
    handled_by: str = ""
    """The caseworker's name."""
    signed_by: str = ""
    """The name of the person who made the decision."""
    contact: ZoneView | None = None
    client: ClientView | None = None
    """The client for whom the work is done, if different from the firm."""
    addressee: ClientView | None = None
    """The recipient, if the case has no firm."""
    language: Language | None = None
    """The letter's language. None means the firm's language."""
    replaces: bool = False
    """Whether this letter supersedes the case's latest letter of the same kind."""

    @property
    def title_key(self) -> str:
        return f"{self.kind}.title"

    @property
    def promised_until(self) -> date | None:
        """The last day of the deadline or expected answer that the letter states."""
        return None

    @property
    def signature(self) -> str:
        """The name that signs the letter: the decision maker, or else the caseworker."""
        return self.signed_by or self.handled_by


class ReceiptContent(LetterContent):
    """The data of a receipt, which confirms that the case was received."""

    kind = "receipt"
    document_kind = "KVITTERING"

    received_at: datetime | None = None
    """None, in jobs from earlier releases, means the letter's date."""
    is_appeal: bool = False
    approval: Approval | None = None
    expected_by: datetime | None
    summary: list[tuple[Texts, str]]
    translations: dict[int, Texts] = {}
    """Translations of language-dependent values, keyed by their index in `summary`."""

    @property
    def promised_until(self) -> date | None:
        return _day_ahead(self.expected_by, self.dated)


class MissingPoint(BaseModel):
    """One item requested in a deficiency letter."""

    model_config = ConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    number: int
    code: str
    text: str
    about: Texts = {}
    """The label of the field or file that the item refers to, if any."""
    file_number: int | None = None
    """The journal number of the file referred to, since file names need not be unique."""
    marked_page: int | None = None
    """The document page on which the caseworker marked the item."""


class DeficiencyContent(LetterContent):
    """The data of a deficiency letter, which asks the firm for missing information."""

    kind = "deficiency"
    document_kind = "MANGELBREV"

    letter: int
    severity: Severity
    due_at: datetime
    items: list[MissingPoint]
    enclosures: list[str] = []
    """The names of the enclosed files."""
    added_items: list[int] | None = None
    """The numbers of the new items if the letter was extended; None for the first letter."""

    @property
    def promised_until(self) -> date | None:
        return last_day(self.due_at)


class DecisionContent(LetterContent):
    """The data of a decision letter."""

    kind = "decision"
    document_kind = "VEDTAK"

    outcome: Outcome
    conditions: list[str]
    text: str
    legal_basis: str = ""
    appeal_until: datetime | None
    appeal_weeks: int | None = None
    """The appeal period in weeks. None means the statutory period."""
    appeal_body: Texts | None = None
    permit: PermitSummary | None = None
    fee: Fee | None = None
    earlier_decided_at: datetime | None = None
    """The date of the decision that was set aside before this one."""
    corrected: str = ""
    """A description of what was corrected in the superseded letter."""
    decided_at: datetime | None = None
    """The original decision's date, for a corrected letter, which is dated separately."""
    appeal_anew: bool = True
    """Whether the appeal period runs from this letter."""

    @property
    def title_key(self) -> str:
        """The translation key of the title, which depends on the outcome."""
        return f"decision.title.{self.outcome}"

    @property
    def signature(self) -> str:
        """The decision maker's name. Empty in a preview, before the decision is made."""
        return self.signed_by


class AppealContent(LetterContent):
    """The data of the cover letter that forwards an appeal when the utility upholds its
    decision.
    """

    kind = "appeal"
    document_kind = "OVERSENDELSE"

    body: Texts | None
    """The name of the appeal body that the letter is addressed to."""
    letter: str
    view: str
    """The utility's assessment of the appeal."""
    appellant: str = ""
    """The firm that appealed. If it is empty, the case's applicant did."""
    text: str = ""
    """The text of the appeal.

    `received_at` and `decided_at` are unknown for a decision made outside the portal.
    """
    received_at: datetime | None = None
    decided_at: datetime | None = None


class AcceptanceContent(LetterContent):
    """The data of the letter that accepts a notice."""

    kind = "acceptance"
    document_kind = "SVAR_PA_MELDING"

    permit: PermitSummary | None = None
    remark: str
    rule: RuleRef | None
    """The rule by which the notice was accepted automatically."""
    completed_on: date | None = None
    """Set if the notice reported the work as done, so that the case is closed."""
    duties: list[DutyDue] = []

    @property
    def signature(self) -> str:
        """The name of the person who accepted the notice; empty if a rule did."""
        return "" if self.rule else super().signature


class StatementContent(LetterContent):
    """The data of a preliminary statement (forhåndsuttalelse)."""

    kind = "statement"
    document_kind = "UTTALELSE"

    answers: list[tuple[Texts, Texts]] = []
    conditions: list[str]
    text: str


class ClosingContent(LetterContent):
    """The data of the letter that closes a case after an unanswered deficiency letter."""

    kind = "closing"
    document_kind = "AVSLUTNINGSBREV"

    asked_at: datetime
    due_at: datetime
    reason: str


class CompletionContent(LetterContent):
    """The data of the letter for the customer when a case closes with its work completed."""

    kind = "completion"
    document_kind = "FERDIGBREV"

    summary: CompletionSummary
    answers: list[tuple[Texts, Texts]] = []
    effects: list[CaseEffect] = []
    deviations: list[SurveyDeviation] = []
    remark: str = ""

    @property
    def signature(self) -> str:
        """The name of the person who closed the case; empty if a rule did."""
        return self.summary.closed_by


class AdvanceNoticeContent(LetterContent):
    """The data of an advance notice of a repair order (forvaltningsloven section 16)."""

    kind = "advance_notice"
    document_kind = "FORHANDSVARSEL"

    text: str
    due_on: date

    @property
    def promised_until(self) -> date | None:
        return self.due_on


class RepairOrderContent(LetterContent):
    """The data of a repair order, which is a decision that can be appealed."""

    kind = "repair_order"
    document_kind = "UTBEDRINGSVEDTAK"

    text: str
    due_on: date
    legal_basis: str
    appeal_until: datetime | None
    appeal_weeks: int | None = None
    appeal_body: Texts | None = None
    appeal_anew: ClassVar[bool] = True

    @property
    def promised_until(self) -> date | None:
        return self.due_on


class InterimContent(LetterContent):
    """The data of an interim answer, sent after a month (forvaltningsloven section 11 a)."""

    kind = "interim"
    document_kind = "FORELOPIG_SVAR"

    received_at: datetime
    is_appeal: bool = False
    expected_by: datetime | None

    @property
    def promised_until(self) -> date | None:
        return _day_ahead(self.expected_by, self.dated)


class FirmDecisionContent(LetterContent):
    """The data of a letter with the utility's decision about a firm. It belongs to no case."""

    kind = "firm_decision"
    document_kind = "FORETAKSVEDTAK"

    decision: FirmDecision
    words: str
    """The registrar's reason or note."""

    @property
    def title_key(self) -> str:
        """The translation key of the title, which depends on the decision."""
        return f"firm_decision.title.{self.decision}"


def firm_decision(
    firm: FirmRef, decision: FirmDecision, text: str, *, signed_by: str, dated: datetime
) -> FirmDecisionContent:
    """Build the letter data for a decision about a firm."""
    return FirmDecisionContent(
        dated=dated,
        number="",
        type_title={},
        title="",
        place="",
        firm=firm,
        signed_by=signed_by,
        decision=decision,
        words=text,
    )


CONTENTS: dict[LetterKind, type[LetterContent]] = {
    content.kind: content
    for content in (
        ReceiptContent,
        DeficiencyContent,
        DecisionContent,
        AppealContent,
        AcceptanceContent,
        StatementContent,
        ClosingContent,
        CompletionContent,
        AdvanceNoticeContent,
        RepairOrderContent,
        InterimContent,
        FirmDecisionContent,
    )
}
