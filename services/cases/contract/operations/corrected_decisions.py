"""Requests that correct clerical errors in issued decisions."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.events.decisions import DecisionCorrected
from services.cases.contract.types.moves import StaffMove
from services.chassis.messages import Lines, OneLine, Query, staff


class CorrectDecision(StaffMove):
    """Correct a clerical error in an issued decision (approver); a new letter replaces the old.

    Raises ConditionsMissing, or InvalidRequest if the number of conditions differs or nothing
    changes.
    """

    action = "correct_decision"
    conditions: list[Annotated[str, Lines]] | None = Field(default=None, max_length=30)
    undocumented: list[Annotated[str, Lines]] | None = Field(default=None, max_length=30)
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines] | None = None
    legal_basis: Annotated[str, Field(max_length=4000), Lines] | None = None
    client_name: Annotated[str, Field(max_length=200), OneLine] | None = None
    """The right spelling of the client's name in a firm's case. It changes the form's answer."""
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]
    """Description of the correction, printed in the letter."""
    appeal_anew: bool = False
    """Whether the correction changes the decision's meaning, which restarts the appeal period."""


class PreviewCorrection(Query[DecisionCorrected]):
    """Dry-run `CorrectDecision` and return its event for a letter preview.

    Raises the same errors.
    """

    access = staff()

    move: CorrectDecision
