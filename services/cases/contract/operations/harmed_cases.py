"""The review of cases on earlier versions of their type."""

from __future__ import annotations

from services.cases.contract.types.harmed_cases import HarmedCases
from services.chassis.messages import Query, staff


class ListHarmedCases(Query[HarmedCases]):
    """List the cases that today's included types would have handled differently."""

    access = staff("caseworker", "approver", "administrator")
