"""What the utility does with a deficiency letter that is out."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.moves import Judgement, StaffMove
from services.chassis.messages import Lines
from services.chassis.norway import Day


class WaiveItems(StaffMove):
    """The utility does without some of what it asked for. Refuses UnknownItem.

    When no item is left open, the case goes on.
    """

    action = "waive_items"
    item_ids: list[Annotated[str, Field(max_length=100)]] = Field(min_length=1, max_length=30)
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class WithdrawLetter(StaffMove):
    """The utility does without all that is not answered yet, and the case goes on."""

    action = "withdraw_letter"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class SetAnswerDate(StaffMove):
    """Another last day to answer the open letter. Refuses DateInThePast.

    Refuses InvalidRequest for a day more than twelve weeks ahead without `sure`.
    """

    action = "set_answer_date"
    due_on: Day
    reason: Annotated[str, Field(max_length=2000), Lines] = ""
    sure: bool = False


class AcceptSupplement(Judgement):
    """The caseworker is satisfied; the clock goes on."""

    action = "accept_supplement"
