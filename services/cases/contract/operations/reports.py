"""Requests for reports on handling times."""

from __future__ import annotations

from pydantic import Field

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.reports import CaseReport, CaseTimings
from services.chassis.messages import Query, firm, staff
from services.chassis.norway import Day


class GetCaseReport(Query[CaseReport]):
    """Return the report for an inclusive period of at most ten years."""

    access = staff(*STAFF_READERS)

    since: Day | None = None
    """The first day; by default, the start of the twelve calendar months that end with `until`."""
    until: Day | None = None
    """The last day; by default today."""


class GetCaseTimings(Query[CaseTimings]):
    """Return the timings of the given cases, omitting those that the caller may not see."""

    access = firm(scope="cases:read") | staff()

    case_ids: list[str] = Field(max_length=500)
