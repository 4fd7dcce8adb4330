"""Requests by which a firm asks for more time or for another firm's case, and their answers."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.readers import FIRM_WRITERS, STAFF_READERS
from services.cases.contract.types.firm_requests import FirmRequests, FirmRequestView
from services.cases.contract.types.moves import ApplicantRequest
from services.chassis.messages import (
    Command,
    Confirmable,
    Lines,
    OneLine,
    Query,
    Versioned,
    firm,
    staff,
)
from services.chassis.norway import Day


class RequestMoreTime(ApplicantRequest, Command[FirmRequestView], Versioned):
    """Ask the utility to extend the case's `time_limit` (applicant).

    While the request waits, the case is neither closed as unanswered nor lapses.
    """

    until: Day
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class AnswerTimeRequest(Command[FirmRequestView], Confirmable):
    """Grant or refuse a request for more time."""

    access = staff("caseworker", "approver")
    cannot_conflict = "What it answers cannot change, and is answered once."

    firm_request_id: str
    grant: bool
    until: Day | None = None
    """The last day to grant; by default the requested one."""
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    """Required for a refusal."""


class ListTimeRequests(Query[FirmRequests]):
    """List the utility's waiting requests for more time, oldest first."""

    access = staff(*STAFF_READERS)


class RequestTakeover(Command[FirmRequestView]):
    """Ask the firm that has a case to hand it over to the caller's firm.

    Raises NoMatchingCase, which never reveals whether the number exists, and TooManyTakeovers.
    """

    access = firm(*FIRM_WRITERS, scope="cases:write")

    number: Annotated[str, Field(min_length=1, max_length=40), OneLine]
    proof: Annotated[str, Field(min_length=3, max_length=200), OneLine]
    """The case's street address, its cadastral numbers (`164/123`) or the customer's full name."""
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class AnswerTakeover(Command[FirmRequestView]):
    """Consent to a takeover, or decline it (applicant).

    Consent transfers the case at once, under the utility's policy; see `TransferCase`.
    """

    access = firm(scope="cases:write")
    cannot_conflict = "What it answers cannot change, and is answered once."

    firm_request_id: str
    consent: bool
    reason: Annotated[str, Field(max_length=2000), Lines] = ""


class WithdrawFirmRequest(Command[FirmRequestView]):
    """Withdraw a waiting request."""

    access = firm(scope="cases:write")
    cannot_conflict = "It is refused once the request is answered."

    firm_request_id: str


class ListFirmRequests(Query[FirmRequests]):
    """List the requests by and to the caller's firm: waiting ones, then those of the last month."""

    access = firm(scope="cases:read")
