"""Queries that read and list cases."""

from __future__ import annotations

from pydantic import Field

from services.cases.contract.types.case import CasePage, CaseView, Timeline
from services.cases.contract.types.overview import CaseFilters
from services.chassis.messages import MovingList, Query, firm, staff


class GetCase(Query[CaseView]):
    """Return one case. Raises CaseNotFound if it does not exist or the caller may not see it."""

    access = firm(
        scope="cases:read", indirect_scopes=("cases:write", "documents:write", "documents:read")
    ) | staff(scope="cases:read")

    case_id: str


class ListCases(MovingList, CaseFilters, Query[CasePage]):
    """List the firm's cases, or the utility's case queue."""

    access = firm(scope="cases:read") | staff(scope="cases:read")

    limit: int = Field(default=25, ge=1, le=100)
    with_total: bool = False
    """Whether to count the cases on all pages."""
    started: bool = False
    """Whether to list only cases whose work the firm has reported as started."""


class GetTimeline(Query[Timeline]):
    """Return the timeline of a case."""

    access = firm(scope="cases:read") | staff(scope="cases:read")

    case_id: str


class GetCaseForStream(GetCase):
    """Return a case to route its live updates. No user sees the reply, so it is not logged."""
