"""Types for internal opinions: a caseworker asks another unit of the utility about a case."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from services.cases.contract.types.enums import Texts
from services.cases.contract.types.parties import PersonRef
from services.chassis.messages import Message, version_of

OpinionState = Literal["open", "overdue", "answered", "withdrawn", "lapsed"]
"""States of a request; `lapsed` means that the case ended before the unit answered."""


class UnitView(Message):
    """A unit of the utility that can be asked for an opinion."""

    unit_id: str
    name: str
    email: str
    """A shared mailbox that is notified in addition to the members; may be empty."""
    members: list[PersonRef]
    """The members who are still on the staff, sorted by name."""
    version: str = Field(default_factory=version_of)


class Units(Message):
    """A utility's units, and the staff who can be members; both sorted by name."""

    items: list[UnitView]
    staff: list[PersonRef]


class OpinionView(Message):
    """A request for an opinion, with its answer. Never shown to firms."""

    opinion_id: str
    unit_id: str
    unit_name: str
    state: OpinionState
    question: str
    due_on: date
    """The last day to answer."""
    asked_by: PersonRef
    asked_at: datetime
    answer: str
    closed_by: PersonRef | None
    """The person who answered or withdrew the request."""
    closed_at: datetime | None
    may_answer: bool
    """Whether the request is unanswered and the caller is a member of the unit."""


class WaitingOpinion(OpinionView):
    """An unanswered request, with its case."""

    case_id: str
    number: str | None
    type_title: Texts
    place: str


class WaitingOpinions(Message):
    """Unanswered requests, earliest due date first; at most 200 in each list."""

    to_answer: list[WaitingOpinion]
    """Requests to the caller's units."""
    asked: list[WaitingOpinion]
    """Requests that the caller made, or that are on the caller's cases."""


class OpinionCount(Message):
    """The number of unanswered requests to the caller's units."""

    to_answer: int
