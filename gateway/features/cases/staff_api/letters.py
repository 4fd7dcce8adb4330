"""Staff API routes for unanswered deficiency letters and deficiency statistics."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.deficiencies import (
    CloseUnansweredCases,
    GetDeficiencyStatistics,
    ListUnanswered,
)
from services.cases.contract.types.deficiencies import (
    DeficiencyStatistics,
)
from services.chassis.messages import Message

router = resource("operator: deficiency letters", *WRITES)
Staff = Annotated[Caller, operator()]


class Statistics(Message):
    """The utility's statistics. Empty for a training utility."""

    deficiencies: DeficiencyStatistics


router.forward("GET", "/operator/unanswered", ListUnanswered)
router.forward("POST", "/cases/close-unanswered", CloseUnansweredCases)


@router.get("/operator/statistics", summary="Get deficiency statistics by case type and form step")
async def get_statistics(
    caller: Staff, request: Annotated[GetDeficiencyStatistics, Query()]
) -> Statistics:
    return Statistics(deficiencies=await caller.call(request))
