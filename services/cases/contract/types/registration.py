"""Types for what staff register on an applicant's behalf. See docs/paper-cases.md."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from pydantic import Field

from services.cases.contract.types.parties import CaseLink
from services.chassis.messages import Message
from services.chassis.norway import Day

Appellant = Literal["applicant", "other_party"]


class Registration(Message):
    """When the utility received what the applicant sent outside the portal."""

    received_on: Day
    """The day of receipt, from which deadlines, lateness and fees are judged."""
    document_ids: list[str] = Field(default=[], max_length=20)
    """The scan, which enters the journal as incoming."""
    corrects_applicant: bool | None = Field(default=None, exclude_if=lambda given: given is None)
    """Whether a new name for the client corrects the applicant's, or names someone else.

    It is required when a reply changes that name, and the applicant is the client.
    """


class UnlinkedAppeal(Message):
    """An appeal on paper that has not reached the case whose decision it contests."""

    appeal: CaseLink
    version_token: str = ""
    received_at: datetime
    contested_number: str
    """The case number as it was typed."""
    can_be_linked: bool
    """Whether that case exists and has a decision that can be appealed now."""
    is_overturned: bool
    """Whether the appeal has already succeeded, so that linking it sets the decision aside."""


class UnlinkedAppeals(Message):
    """A list of such appeals, oldest first."""

    items: list[UnlinkedAppeal]
