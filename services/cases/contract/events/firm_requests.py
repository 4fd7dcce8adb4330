"""Events about requests for more time and for takeovers."""

from __future__ import annotations

from datetime import date, datetime

from services.cases.contract.events.case_event import CaseEvent
from services.cases.contract.types.firm_requests import RequestOutcome, TimeLimitKind
from services.cases.contract.types.parties import FirmRef, PersonRef


class TimeRequested(CaseEvent):
    """The firm asked for a deadline to be extended."""

    time_limit: TimeLimitKind
    due_on: date
    reason: str


class TimeRequestSettled(CaseEvent):
    """A request for more time is no longer waiting."""

    time_limit: TimeLimitKind
    settled: RequestOutcome
    due_at: datetime | None
    """The deadline that now applies, if any."""
    reason: str


class TakeoverEvent(CaseEvent):
    """Base class of events about a takeover request; `firm` still has the case."""

    taken_by: FirmRef
    asked_by: PersonRef
    reason: str


class TakeoverRequested(TakeoverEvent):
    """Another firm asked to take over the case."""

    expires_at: datetime


class TakeoverSettled(TakeoverEvent):
    """A takeover request is no longer waiting. If it was granted, the transfer's event follows."""

    settled: RequestOutcome
