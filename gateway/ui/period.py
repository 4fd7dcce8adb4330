"""The period that a page of statistics is about."""

from __future__ import annotations

from typing import TypeVar

from pydantic import BaseModel, Field

from gateway.platform.problem import Problem
from gateway.platform.session import Caller
from gateway.ui.forms import FAILURES, problem_for, validate
from services.chassis.messages import Query

Counted = TypeVar("Counted", bound=BaseModel)


class Period(BaseModel):
    """Two days as the page's form has them; a year back unless one is chosen."""

    since: str = Field(default="", max_length=10)
    until: str = Field(default="", max_length=10)

    async def count(
        self, caller: Caller, counting: type[Query[Counted]]
    ) -> tuple[Counted, Problem | None]:
        """What there was; for a period that makes no sense the last year, and what to say."""
        chosen = {"since": self.since or None, "until": self.until or None}
        try:
            return await caller.call(validate(counting, chosen)), None
        except FAILURES as failure:
            return await caller.call(counting()), problem_for(caller, failure)
