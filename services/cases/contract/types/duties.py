"""Types for permit obligations ("duties"): reports, inspections, and things to return or
discontinue.
"""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.types.authors import Authored
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import (
    ApplicantView,
    CaseLink,
    FirmRef,
    PersonRef,
    firm_as_applicant,
)
from services.chassis.messages import Message

DutyCode = Annotated[str, Field(pattern=r"^[a-z][a-z0-9_]{1,39}$")]


class DutyTerms(Message):
    """Definition of a permit obligation in a case type."""

    code: DutyCode
    label: Texts
    help: Texts
    follows: Literal["approval", "completion"] = "approval"
    """The event that starts the obligation: approval of the case or completion of the work."""
    is_the_work: bool = False
    """Whether reporting the work complete fulfils it."""
    outlives_permit: bool = False
    """Whether it remains when the permit is replaced or ended."""
    counted_from: str = ""
    """Name of a date field in the form; if its date is after the starting event, the period runs
    from it.
    """
    due_months: int = Field(default=0, ge=0, le=120)
    due_weeks: int = Field(default=0, ge=0, le=52)
    """Weeks added to `due_months` to give the period from the start to the first due date."""
    every_months: int | None = Field(default=None, ge=1, le=120)
    """Months between due dates; None for a one-off obligation."""
    number: Texts | None = None
    """Label of a number that the firm must report along with its text."""
    kind: str | None = None
    """Attachment type code of the obligation's files; None if there is nothing to attach."""
    shown_when: dict[str, list[str]] = {}
    """Form answers for which the obligation applies, in the format of `FieldView.shown_when`."""


class DutyView(Authored):
    """An open or fulfilled permit obligation of a case."""

    duty_id: str
    case: CaseLink
    firm: FirmRef
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    place: str
    code: str
    label: Texts
    help: Texts
    number_label: Texts | None
    kind: str | None
    every_months: int | None
    form_url: str = ""
    """URL of the external application form for the obligation; empty if none is configured."""
    due_at: datetime
    answered_at: datetime | None
    """When the obligation was fulfilled; None while it is open."""
    answered_by: PersonRef | None
    text: str
    number: float | None
    document_ids: list[str]


class Duties(Message):
    """A page of open permit obligations, earliest due first."""

    items: list[DutyView]
    next: str | None = None
