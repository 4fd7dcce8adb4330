"""Staff API routes for firms' requests for more time."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.firm_requests import AnswerTimeRequest, ListTimeRequests
from services.cases.contract.types.firm_requests import FirmRequests, FirmRequestView

router = resource("operator: requests", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/time-requests", summary="List the waiting requests for more time")
async def list_time_requests(caller: Staff) -> FirmRequests:
    return await caller.call(ListTimeRequests())


@router.post(
    "/operator/time-requests/{firm_request_id}/answer", summary="Grant or refuse more time"
)
async def answer_time_request(
    caller: Annotated[Caller, access_to(AnswerTimeRequest)],
    request: Annotated[AnswerTimeRequest, from_body(AnswerTimeRequest, "firm_request_id")],
) -> FirmRequestView:
    return await caller.call(request)
