"""Requests by which the utility follows up a deficiency letter it has sent."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.moves import Judgement, StaffMove
from services.chassis.messages import Lines
from services.chassis.norway import Day


class WaiveItems(StaffMove):
    """Waive some items of a deficiency letter. Raises UnknownItem.

    Processing resumes when no item remains open.
    """

    action = "waive_items"
    item_ids: list[Annotated[str, Field(max_length=100)]] = Field(min_length=1, max_length=30)
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class WithdrawLetter(StaffMove):
    """Waive all unanswered items of a deficiency letter and resume processing."""

    action = "withdraw_letter"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class SetAnswerDate(StaffMove):
    """Change the deadline for answering the open deficiency letter.

    Raises DateInThePast, or InvalidRequest for a date more than twelve weeks ahead unless `sure` is
    set.
    """

    action = "set_answer_date"
    due_on: Day
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    sure: bool = False


class AcceptSupplement(Judgement):
    """Accept the firm's answers to a deficiency letter and continue processing (caseworker)."""

    action = "accept_supplement"
