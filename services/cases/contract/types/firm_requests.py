"""Types for a firm's requests for more time, and to take over another firm's case."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from services.cases.contract.types.authors import Authored
from services.cases.contract.types.parties import (
    ApplicantView,
    FirmRef,
    PersonRef,
    firm_as_applicant,
)
from services.chassis.messages import Message

TimeLimitKind = Literal["letter", "permit", "work"]
"""The reply deadline of a deficiency letter, or the deadline to start or to finish the work."""
RequestKind = Literal[TimeLimitKind, "takeover"]
RequestOutcome = Literal["granted", "refused", "withdrawn", "expired", "obsolete"]
"""`obsolete` means that the deadline no longer applies, or that staff have moved it far enough."""
RequestState = Literal["waiting", RequestOutcome]


class TimeLimit(Message):
    """A deadline that the firm can ask to have extended."""

    kind: TimeLimitKind
    ends_at: datetime
    latest: date
    """The latest day that can be requested or granted."""


class FirmRequestView(Authored):
    """A request for more time, or to take over a case."""

    firm_request_id: str
    kind: RequestKind
    state: RequestState
    case_id: str | None
    """None, with an empty `place`, for a firm that has asked for a case that is not its own."""
    number: str | None
    place: str
    firm: FirmRef
    """The firm that made the request."""
    applicant: ApplicantView = Field(default_factory=firm_as_applicant)
    """Who made the request: that firm, or the person whose case it is."""
    asked_by: PersonRef
    asked_at: datetime
    reason: str
    deadline: datetime | None
    """The deadline when more time was requested."""
    until: date | None
    """The requested last day, or the granted one."""
    expires_at: datetime
    answer: str
    """The comment or reason given with the answer."""
    settled_at: datetime | None


class FirmRequests(Message):
    """A list of requests."""

    items: list[FirmRequestView]
