"""Deficiency letters."""

from __future__ import annotations

from typing import Annotated, ClassVar

from pydantic import Field

from services.cases.contract.events.deficiencies import InformationRequested
from services.cases.contract.events.endings import CaseClosedUnanswered
from services.cases.contract.operations import sent_letters
from services.cases.contract.types.deficiencies import (
    Answer,
    ClosingReport,
    DeficiencyStatistics,
    MissingItem,
    Submissions,
    UnansweredLetters,
)
from services.cases.contract.types.enums import Severity
from services.cases.contract.types.moves import FirmMove, StaffMove
from services.chassis.messages import Command, Lines, Query
from services.chassis.norway import Day


class RequestInformation(StaffMove):
    """A deficiency letter (mangelbrev); a minor lack pauses the clock, a major one resets it."""

    action = "request_information"
    missing: list[MissingItem] = Field(min_length=1, max_length=30)
    due_on: Day | None = None
    """The last day; the deadline is the midnight after it. Refuses DateInThePast.

    None: what the type gives, three weeks as a rule.
    """
    severity: Severity = "minor"
    sure: bool = False
    """The day is meant, though it is more than twelve weeks ahead."""


class PreviewInformationRequest(Query[InformationRequested]):
    """What the move would tell, for its letter; nothing is sent. Refuses as the move does."""

    move: RequestInformation


class PrepareLetter(StaffMove):
    """Write on a letter that is not sent yet; it replaces what was written before.

    Without items it is thrown away.
    """

    action = "prepare"
    missing: list[MissingItem] = Field(default=[], max_length=30)
    due_on: Day | None = None
    severity: Severity = "minor"
    sure: bool = False
    """As in `RequestInformation`."""


class SendLetter(StaffMove):
    """Send the prepared letter, every item in one. Refuses NothingPrepared."""

    action = "send"


class SupplementCase(FirmMove):
    """The firm answers items, or sends something of its own accord, or both. Refuses IntakeFrozen.

    Items left open keep it waiting on the firm.
    """

    action = "supplement"
    answers: list[Answer] = Field(default=[], max_length=30)
    text: Annotated[str, Field(max_length=4000), Lines] = ""
    """What is sent of its own accord."""
    document_ids: list[str] = Field(default=[], max_length=20)


class CloseUnanswered(StaffMove):
    """Close a case whose letter was not followed up; refuses ClosingNotAnnounced."""

    action = "close_unanswered"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class PreviewClosing(Query[CaseClosedUnanswered]):
    """What the move would tell, for its letter; nothing is closed. Refuses as the move does."""

    move: CloseUnanswered


class CloseUnansweredCases(Command[ClosingReport]):
    """Close those of the chosen cases that may be closed; one that may not stops no other.

    `dry_run` tells what would happen and changes nothing.
    """

    case_ids: list[Annotated[str, Field(max_length=100)]] = Field(min_length=1, max_length=100)
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    dry_run: bool = False
    seconds: ClassVar[float] = 30.0


class ListUnanswered(Query[UnansweredLetters]):
    """Deficiency letters whose time is over (staff)."""

    limit: int = Field(default=100, ge=1, le=100)


class GetSubmissions(Query[Submissions]):
    """Every version of what was sent in, with what changed field by field and file by file."""

    case_id: str


class GetDeficiencyStatistics(Query[DeficiencyStatistics]):
    """What is asked for, and why, per type and form step (staff)."""

    since: Day | None = None
    """None: a year back."""
    until: Day | None = None
    type: str = Field(default="", max_length=40)


AcceptSupplement = sent_letters.AcceptSupplement
"""Deprecated import path."""
