"""Types for a utility's rules for routing cases and accepting notices automatically."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message, OneLine

CaseRuleKind = Literal["routing", "acceptance"]
RuleFault = Literal[
    "type_missing",
    "type_not_notice",
    "question_missing",
    "answer_missing",
    "zone_missing",
    "caseworker_left",
]
"""Reasons why a rule cannot be applied. A rule with a fault is skipped."""
Code = Annotated[str, Field(min_length=1, max_length=100, pattern=r"^[\w.-]+$")]
CodeIfAny = Annotated[str, Field(max_length=100, pattern=r"^[\w.-]*$")]


class RuleTerms(Message):
    """The editable part of a rule. A case matches if it meets all of the conditions."""

    name: Annotated[str, Field(min_length=2, max_length=100), OneLine]
    """The name of an acceptance rule is quoted in the letter to the firm."""
    enabled: bool = False
    case_type: CodeIfAny = ""
    """Code of the case type. Empty, in a routing rule without `answers`, matches every type."""
    zones: list[Code] = Field(default=[], max_length=100)
    """Codes of the zones in which the property may be; empty matches every place."""
    answers: dict[str, Annotated[list[str], Field(min_length=1, max_length=100)]] = {}
    """Allowed answers by field name, in the format of `FieldView.shown_when`.

    In a multiple-choice field, routing needs one selected answer to be listed, and acceptance all.
    """
    to_zone: CodeIfAny = ""
    """Routing only: the zone that gets the case; empty for the zone of the property."""
    to_caseworker: CodeIfAny = ""
    """Routing only: person id of the caseworker; empty for the zone's default caseworker."""


class RuleRef(Message):
    """One version of a rule, as recorded on a case."""

    rule_id: str
    version: int
    name: str


class AnswerCondition(Message):
    """An entry of `RuleTerms.answers` with its labels; a removed one is labelled with its code."""

    question: Texts
    answers: list[Texts]


class CaseRuleView(Message):
    """One version of a rule, with labels and faults as of today's catalogue, zones and staff."""

    rule_id: str
    kind: CaseRuleKind
    version: int
    """Incremented on each change; 0 for a built-in rule that the utility has never saved."""
    terms: RuleTerms
    type_title: Texts | None
    zone_names: list[str]
    """Names of the zones in `terms.zones`; empty for the manual routing queue."""
    conditions: list[AnswerCondition]
    to_zone_name: str
    to_caseworker: PersonRef | None
    faults: list[RuleFault]
    saved_at: datetime | None
    saved_by: PersonRef | None


class RuleCaseType(Message):
    """A case type that a rule can name."""

    code: str
    title: Texts
    can_be_accepted: bool
    """Whether an acceptance rule can name it: it is a notice of work."""


class CaseRules(Message):
    """A utility's current rules. Within each kind, the first matching rule applies."""

    items: list[CaseRuleView]
    case_types: list[RuleCaseType]


class CaseRuleVersions(Message):
    """All versions of a rule, newest first."""

    items: list[CaseRuleView]
    deleted: bool


class IntakeRules(Message):
    """The rules that matched a case when it was received."""

    routed_by: RuleRef | None = None
    zone_set: bool = False
    """Whether `routed_by` chose the zone, which then no longer follows the property."""
    skipped: list[RuleRef] = []
    """Rules that matched but were skipped because of a fault."""
    pending_acceptance: RuleRef | None = None
    """The acceptance rule that matched, while the attachments are being scanned."""
    blocked_acceptance: RuleRef | None = None
    """The acceptance rule that matched, if the case was left to a caseworker nevertheless."""
