"""Staff API routes for unanswered deficiency letters and deficiency statistics."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator
from services.cases.contract.operations.deficiencies import (
    CloseUnansweredCases,
    GetDeficiencyStatistics,
    ListUnanswered,
)
from services.cases.contract.types.deficiencies import (
    ClosingReport,
    DeficiencyStatistics,
    UnansweredLetters,
)
from services.chassis.messages import Message

router = resource("operator: deficiency letters", *WRITES)
Staff = Annotated[Caller, operator()]


class Statistics(Message):
    """The utility's statistics. Empty for a training utility."""

    deficiencies: DeficiencyStatistics


@router.get("/operator/unanswered", summary="List overdue deficiency letters")
async def list_unanswered(
    caller: Staff, request: Annotated[ListUnanswered, Query()]
) -> UnansweredLetters:
    return await caller.call(request)


@router.post("/cases/close-unanswered", summary="Close unanswered cases, or preview with a dry run")
async def close_unanswered_cases(
    caller: Staff, request: Annotated[CloseUnansweredCases, from_body(CloseUnansweredCases)]
) -> ClosingReport:
    return await caller.call(request)


@router.get("/operator/statistics", summary="Get deficiency statistics by case type and form step")
async def get_statistics(
    caller: Staff, request: Annotated[GetDeficiencyStatistics, Query()]
) -> Statistics:
    return Statistics(deficiencies=await caller.call(request))
