"""Schema of a case type definition, as written in the files in `types/`."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.types.approvals import ApprovalTerms, DecisionTerms
from services.cases.contract.types.catalogue import FieldView, FormRule, QuickForm, StepView
from services.cases.contract.types.completion import WorkTerms
from services.cases.contract.types.enums import CaseClass, Texts, Topic
from services.cases.domain.deadlines import DeadlineRule
from services.cases.domain.transitions.base import EX_OFFICIO, LifecycleName
from services.chassis.messages import Message

TradeCode = Annotated[str, Field(pattern=r"^[a-z][a-z0-9_]{1,39}$")]
"""Code of a profession or qualification; the identity service defines the valid codes."""


class CaseTypeDefinition(Message):
    """One version of a case type; never changed once published."""

    code: str = Field(pattern=r"^[A-Z]+(-[A-Z]+)*$", max_length=20)
    version: int = Field(ge=1, lt=2**31)
    order: int
    """Sort position in the catalogue."""
    class_: CaseClass = Field(alias="class")
    topic: Topic = "running"
    """Catalogue group. Has a default because versions from earlier releases lack a topic."""
    lifecycle: LifecycleName
    urgent: bool = False
    title: Texts
    summary: Texts
    for_whom: Texts
    how_long: Texts
    """Description of the processing time; `{time}` is replaced with the period in `deadline`."""
    professions: list[TradeCode] = Field(min_length=1)
    qualifications: list[TradeCode | list[TradeCode]] = []
    """Qualifications that are all required for submission; a nested list means any one of its
    entries.
    """
    competence: list[Texts] = []
    """Certificates of which the person doing the work must hold one; displayed, and asked for in
    the form.
    """
    private: bool = False
    is_listed: bool = True
    """Whether the portal's pages offer the type for a new case."""
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    manual: str = Field(pattern=r"^/hjelp/[a-z0-9-]+$")
    deadline: DeadlineRule
    appeal_weeks: int | None = Field(default=None, ge=1, le=26)
    appeal_body: Texts | None = None
    """Name of the body that decides an appeal if the utility upholds its decision."""
    interim_answer: bool = True
    """Whether an interim answer is sent after a month (forvaltningsloven section 11 a)."""
    answer_weeks: int = Field(default=3, ge=1, le=26)
    """Default number of weeks that a firm has to answer a deficiency letter."""
    lapse_years: int | None = Field(default=3, ge=1, le=10)
    """Years after which an unused permit to build lapses; None if it never lapses."""
    approval: list[ApprovalTerms] = []
    """What an approval means. The default is a permit to build, which the work waits for."""
    decision: DecisionTerms | None = None
    work: WorkTerms | None = None
    """Orders, documentation and obligations that follow approval; None if nothing is built."""
    letters: list[Literal["receipt", "deficiency", "decision", "statement"]] = []
    """Kinds of letter that the utility sends for this case type."""
    old_names: list[str] = []
    keywords: list[str] = []
    preconditions: list[Texts] = []
    steps: list[StepView] = Field(min_length=1)
    rules: list[FormRule] = []
    quick: QuickForm | None = None

    @property
    def is_ex_officio(self) -> bool:
        """Whether only the utility starts such a case."""
        return self.lifecycle in EX_OFFICIO

    @property
    def asks_for_document(self) -> bool:
        """Whether the utility answers such a case with a document, such as a map."""
        return self.lifecycle == "notice" and self.topic == "plan" and self.work is None

    def fields(self) -> Iterator[FieldView]:
        """Yield every field in form order."""
        for step in self.steps:
            yield from step.fields

    def step_of(self, name: str) -> str:
        """Return the key of the step that contains a field; empty if the field does not exist."""
        for step in self.steps:
            if any(field.name == name for field in step.fields):
                return step.key
        return ""

    def is_open(self, at: datetime) -> bool:
        """Return whether `at` is between `opens_at` (inclusive) and `closes_at` (exclusive)."""
        begun = self.opens_at is None or self.opens_at <= at
        return begun and (self.closes_at is None or at < self.closes_at)
