"""The date range of a statistics page."""

from __future__ import annotations

from pydantic import BaseModel, Field

from gateway.platform.problem import Problem
from gateway.platform.session import Caller
from gateway.ui.forms import FAILURES, problem_for, validate
from services.chassis.messages import Query


class Period(BaseModel):
    """The start and end dates from a statistics page's form. The default is the past year."""

    since: str = Field(default="", max_length=10)
    until: str = Field(default="", max_length=10)

    async def count[Counted: BaseModel](
        self, caller: Caller, counting: type[Query[Counted]]
    ) -> tuple[Counted, Problem | None]:
        """Run a statistics query for the period, and return its result and any problem.

        If the query fails, return the statistics for the past year instead, with the problem.
        """
        chosen = {"since": self.since or None, "until": self.until or None}
        try:
            return await caller.call(validate(counting, chosen)), None
        except FAILURES as failure:
            return await caller.call(counting()), problem_for(caller, failure)
