"""Decisions and statements."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.events.decisions import DecisionRecorded, StatementGiven
from services.cases.contract.types.enums import Outcome
from services.cases.contract.types.moves import Judgement, StaffMove
from services.chassis.messages import Lines, Query


class ProposeDecision(StaffMove):
    """A drafted decision for an approver.

    Refuses InvalidRequest, without `sure`, while a question of the firm's has no answer, or when
    nobody else could decide.
    """

    action = "propose_decision"
    outcome: Outcome
    conditions: list[Annotated[str, Lines]] = Field(default=[], max_length=30)
    undocumented: list[Annotated[str, Lines]] = Field(default=[], max_length=30)
    """Conditions the firm does not have to document."""
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines]
    sure: bool = False
    """It is meant, though the firm waits for an answer, or nobody can decide yet."""


class PreviewProposal(Query[DecisionRecorded]):
    """What would be told if somebody decided as proposed, for the letter; not yet who does.

    Refuses as the move does, and changes nothing.
    """

    move: ProposeDecision


class DeclineProposal(Judgement):
    """The approver sends it back."""

    action = "decline_proposal"
    reason: Annotated[str, Field(min_length=3, max_length=2000), Lines]


class TakeBackProposal(StaffMove):
    """A caseworker wants to change the proposal before anybody decides on it."""

    action = "take_back_proposal"


class DecideCase(Judgement):
    """The approver decides; the letter follows. Refuses OwnProposal, and as `ProposeDecision`."""

    action = "decide"
    outcome: Outcome | None = None
    conditions: list[Annotated[str, Lines]] | None = Field(default=None, max_length=30)
    undocumented: list[Annotated[str, Lines]] | None = Field(default=None, max_length=30)
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines] | None = None
    sure: bool = False
    """As in `ProposeDecision`."""


class PreviewDecision(Query[DecisionRecorded]):
    """What the move would tell, for its letter; nothing is decided. Refuses as the move does."""

    move: DecideCase


class AnswerStatement(StaffMove):
    """The answer to a request for a preliminary statement (forhåndsuttalelse).

    Refuses as `ProposeDecision` does.
    """

    action = "answer_statement"
    text: Annotated[str, Field(min_length=3, max_length=20000), Lines]
    conditions: list[Annotated[str, Lines]] = Field(default=[], max_length=30)
    sure: bool = False
    """As in `ProposeDecision`."""


class PreviewStatement(Query[StatementGiven]):
    """What the move would tell, for its letter; nothing is given. Refuses as the move does."""

    move: AnswerStatement
