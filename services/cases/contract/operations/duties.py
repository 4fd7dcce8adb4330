"""Requests about permit obligations."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.types.duties import Duties
from services.cases.contract.types.moves import ApplicantRequest, FirmMove
from services.chassis.messages import Lines, MovingList, Query, firm, staff


class ListDuties(MovingList, Query[Duties]):
    """List the open permit obligations of the firm's or the utility's cases, earliest due first."""

    access = firm(scope="cases:read") | staff()

    overdue: bool = False
    """Whether to list only overdue obligations."""
    cursor: str = Field(default="", max_length=400)
    limit: int = Field(default=25, ge=1, le=100)


class AnswerDuty(ApplicantRequest, FirmMove):
    """Report a permit obligation as fulfilled; a recurring obligation gets a new due date.

    Raises DutyNotFound, also if a colleague has already reported it.
    """

    action = "answer_duty"
    duty_id: str = Field(max_length=100)
    text: Annotated[str, Field(min_length=3, max_length=4000), Lines]
    number: float | None = Field(default=None, ge=0, le=1_000_000_000)
    """The measurement requested by the obligation's `number_label`."""
    document_ids: list[str] = Field(default=[], max_length=20)
