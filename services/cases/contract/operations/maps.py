"""Requests for a case's map."""

from __future__ import annotations

from services.cases.contract.types.map import CaseMap
from services.chassis.messages import Query, firm, staff


class GetCaseMap(Query[CaseMap]):
    """Return a case's map features, and nearby open cases that the caller may see.

    Properties without coordinates are omitted. Raises CaseNotFound.
    """

    access = firm(scope="cases:read") | staff(scope="cases:read")

    case_id: str
