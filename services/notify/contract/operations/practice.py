"""Requests for practice mode, in which no message is actually sent."""

from __future__ import annotations

from pydantic import Field

from services.chassis.messages import Query, firm, staff
from services.notify.contract.types.practice import PracticeMessages


class ListPracticeMessages(Query[PracticeMessages]):
    """List the messages that the caller's actions in practice mode would have sent.

    Raises NotPractising.
    """

    access = firm() | staff()

    limit: int = Field(default=30, ge=1, le=100)
