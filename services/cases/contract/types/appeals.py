"""Types for appeals against decisions."""

from __future__ import annotations

from datetime import date, datetime

from pydantic import Field

from services.cases.contract.types.authors import Authored
from services.cases.contract.types.enums import AppealState, AppealStep, Status, Texts
from services.cases.contract.types.parties import PersonRef
from services.cases.contract.types.registration import Appellant


class AppealView(Authored):
    """An appeal and its progress; `state` retains its last value once the appeal is settled."""

    text: str
    document_ids: list[str] = []
    by: PersonRef
    registered_for: Appellant | None = Field(default=None, exclude_if=lambda whom: whom is None)
    """Whose appeal it is, if `by` is the member of staff who registered it."""
    firm_name: str = Field(default="", exclude_if=lambda name: not name)
    """The firm that appealed, if one did. It may since have handed the case over."""
    received_at: datetime
    posted_on: date | None = Field(default=None, exclude_if=lambda day: day is None)
    """The day on which an appeal that staff registered was posted, if that is known."""
    appeal_until: datetime | None = None
    """The appeal deadline that applied when the appeal was received."""
    state: AppealState
    status_before: Status
    """The status that the case returns to if the decision is upheld."""
    body: Texts | None = None
    """Name of the body that decides the appeal if the utility upholds its decision."""
    letter: str = ""
    """Opening text of the letter to the appeal body."""
    prepared_at: datetime | None = None
    """When the letter to the appeal body was written; `reason` then holds the utility's
    assessment.
    """
    sent_on_at: datetime | None = None
    settled_at: datetime | None = None
    outcome: AppealStep | None = Field(default=None, exclude_if=lambda step: step is None)
    """The step that settled it. Unknown for an appeal that an earlier release settled."""
    case_id: str | None = None
    """Id of the appeal's own case, if it was submitted as a separate case."""
    case_number: str | None = None
    reason: str = ""
    """The latest explanation: why the appeal was admitted or dismissed, or the appeal body's
    finding.
    """
