"""Slips in decisions that were sent."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.events.decisions import DecisionCorrected
from services.cases.contract.types.moves import StaffMove
from services.chassis.messages import Lines, Query


class CorrectDecision(StaffMove):
    """An approver mends a slip in a decision that was sent; a new letter takes the old one's place.

    Refuses ConditionsMissing, and InvalidRequest for another number of conditions, or no change.
    """

    action = "correct_decision"
    conditions: list[Annotated[str, Lines]] | None = Field(default=None, max_length=30)
    undocumented: list[Annotated[str, Lines]] | None = Field(default=None, max_length=30)
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines] | None = None
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    """What was mended; it stands in the letter."""
    appeal_anew: bool = False
    """The decision says something else now: the time to appeal begins again."""


class PreviewCorrection(Query[DecisionCorrected]):
    """What the move would tell, for its letter; nothing is changed. Refuses as the move does."""

    move: CorrectDecision
