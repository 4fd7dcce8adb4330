"""Requests about internal opinions and the units that give them."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.case_rules import Code
from services.cases.contract.types.opinions import (
    OpinionCount,
    OpinionView,
    Units,
    UnitView,
    WaitingOpinions,
)
from services.chassis.messages import Command, Edit, Lines, Message, OneLine, Query, ValidEmail
from services.chassis.norway import Day


class UnitTerms(Message):
    """The editable part of a unit."""

    name: Annotated[str, Field(min_length=2, max_length=100), OneLine]
    email: Annotated[
        str, Field(max_length=200, pattern=r"^(|[^@\s]+@[^@\s]+\.[^@\s]+)$"), ValidEmail, OneLine
    ] = ""
    """A shared mailbox that is notified in addition to the members."""
    member_ids: list[Code] = Field(min_length=1, max_length=100)
    """Person ids from `Units.staff`."""


class ListUnits(Query[Units]):
    """List the units that can be asked for an opinion (staff)."""


class AddUnit(Command[UnitView], UnitTerms):
    """Add a unit (administrator). Raises InvalidRequest for a used name or an unknown member."""


class SetUnit(Edit[UnitView], UnitTerms):
    """Update a unit (administrator). Raises UnitNotFound, Overtaken, InvalidRequest."""

    unit_id: str


class DeleteUnit(Command[Units]):
    """Delete a unit (administrator); its opinions remain on their cases.

    Raises UnitNotFound, UnitHasOpenRequests.
    """

    unit_id: str


class RequestOpinion(Command[OpinionView]):
    """Ask a unit for its opinion on a case (caseworker or approver). The deadline keeps running.

    Raises CaseNotFound, ActionNotOpen if the case has ended, and InvalidRequest for an unknown
    unit, a unit without members, or a due date that is past or more than a year ahead.
    """

    case_id: str
    unit_id: Code
    question: Annotated[str, Field(min_length=3, max_length=4000), Lines]
    due_on: Day
    """The last day to answer."""


class AnswerOpinion(Command[OpinionView]):
    """Give the unit's opinion, also after the due date (a member of the unit).

    Raises CaseNotFound, OpinionNotFound, NotInUnit, OpinionNotOpen.
    """

    case_id: str
    opinion_id: str
    answer: Annotated[str, Field(min_length=2, max_length=20_000), Lines]


class WithdrawOpinionRequest(Command[OpinionView]):
    """Withdraw an unanswered request (caseworker or approver).

    Raises CaseNotFound, OpinionNotFound, OpinionNotOpen.
    """

    case_id: str
    opinion_id: str


class ListWaitingOpinions(Query[WaitingOpinions]):
    """List the unanswered requests that the caller must answer or is waiting for (staff)."""


class CountWaitingOpinions(Query[OpinionCount]):
    """Count the unanswered requests to the caller's units (staff)."""
