"""The query parameters of the statistics page, and the links from its figures to their cases."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from urllib.parse import urlencode

from pydantic import BaseModel, Field

from gateway.features.cases.listing import ALL_CASES_TAB
from gateway.platform.problem import Problem
from gateway.platform.session import Caller
from gateway.ui.forms import FAILURES, problem_for, validate
from services.cases.contract.operations.reports import GetCaseReport
from services.cases.contract.types.enums import Figure
from services.cases.contract.types.reports import CaseReport


class Period(BaseModel):
    """The first and last day as typed. The default is the last twelve calendar months."""

    since: str = Field(default="", max_length=10)
    until: str = Field(default="", max_length=10)

    async def report(self, caller: Caller) -> tuple[CaseReport, Problem | None]:
        """Return the period's report, or else the default period's report and the problem."""
        chosen = {"since": self.since or None, "until": self.until or None}
        try:
            return await caller.call(validate(GetCaseReport, chosen)), None
        except FAILURES as failure:
            return await caller.call(GetCaseReport()), problem_for(caller, failure)

    def address(self, chapter: str) -> str:
        """Return the address of a chapter of the page, for this period."""
        chosen = self.model_dump(include={"since", "until"}, exclude_defaults=True)
        return f"/rapporter?{urlencode({**chosen, 'vis': chapter})}#detaljer"


def cases_of(figure: Figure, scope: Mapping[str, str | date]) -> str:
    """Return the address of the queue with the cases of a figure. `scope` has its other filters."""
    return f"/?{urlencode({'vis': ALL_CASES_TAB, 'figure': figure, **scope})}"
