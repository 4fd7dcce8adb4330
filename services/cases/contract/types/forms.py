"""Types for the result of validating a draft's form."""

from __future__ import annotations

from typing import Any

from services.cases.contract.types.drafts import Duplicate
from services.chassis.messages import Message


class FieldProblem(Message):
    """A validation error that blocks submission of a draft."""

    field: str
    code: str
    step: str
    facts: dict[str, Any] = {}


class CheckView(Message):
    """Result of validating a draft; `complete` is true if there are no `problems`."""

    complete: bool
    problems: list[FieldProblem]
    steps_complete: list[str]
    duplicates: list[Duplicate] = []
    """Open cases of the same type on the same property; a warning that does not block
    submission.
    """
    elsewhere: list[str] = []
    """Municipality numbers of properties outside the utility's zones; a warning that does not block
    submission.
    """
