"""What staff must have seen before they decide a case."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.chassis.messages import Message, OneLine
from services.chassis.messages.as_built import PermitAspect

ObjectionKind = Literal[
    "opinion_answered",
    "opinion_open",
    "unread_message",
    "supplement",
    "survey_differs",
    "survey_pending",
    "owner_waiting",
    "owner_objected",
    "order_unknown",
    "order_guessed",
    "firm_suspended",
]
"""Every answered opinion counts, because the portal cannot tell a yes from a no."""

ObjectionIds = Annotated[
    list[Annotated[str, Field(max_length=100), OneLine]], Field(max_length=1000)
]


class Objection(Message):
    """An opinion, message, supplement, owner's answer, suspension, or doubtful survey or order."""

    objection_id: str
    """The kind and the id of its source, joined by a colon. It changes with the content."""
    kind: ObjectionKind
    by: str = ""
    """The unit, the author of the message or supplement, or the number of the repair order."""
    at: datetime | None = None
    text: str = ""
    """The question, answer, message or supplement. For a survey, the reasons for differences."""
    files: int = 0
    """How many files came with the message or supplement."""
    aspects: list[PermitAspect] = []
    """Where the survey differs."""
