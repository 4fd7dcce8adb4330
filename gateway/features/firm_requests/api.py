"""API routes for a firm's requests. A case's `requests` field lists its own."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.firm_requests import (
    AnswerTakeover,
    ListFirmRequests,
    RequestMoreTime,
    RequestTakeover,
    WithdrawFirmRequest,
)
from services.cases.contract.types.firm_requests import FirmRequests, FirmRequestView

router = resource("requests", *WRITES)


@router.get("/firm-requests", summary="List the requests by and to the firm")
async def list_firm_requests(
    caller: Annotated[Caller, access_to(ListFirmRequests)],
) -> FirmRequests:
    return await caller.call(ListFirmRequests())


@router.post("/cases/{case_id}/time-requests", summary="Ask for more time", status_code=201)
async def request_more_time(
    caller: Annotated[Caller, access_to(RequestMoreTime)],
    request: Annotated[RequestMoreTime, from_body(RequestMoreTime, "case_id")],
) -> FirmRequestView:
    return await caller.call(request)


@router.post("/takeover-requests", summary="Ask to take over a case", status_code=201)
async def request_takeover(
    caller: Annotated[Caller, access_to(RequestTakeover)],
    request: Annotated[RequestTakeover, from_body(RequestTakeover)],
) -> FirmRequestView:
    return await caller.call(request)


@router.post(
    "/takeover-requests/{firm_request_id}/answer", summary="Consent to or decline a takeover"
)
async def answer_takeover(
    caller: Annotated[Caller, access_to(AnswerTakeover)],
    request: Annotated[AnswerTakeover, from_body(AnswerTakeover, "firm_request_id")],
) -> FirmRequestView:
    return await caller.call(request)


@router.post("/firm-requests/{firm_request_id}/withdraw", summary="Withdraw the firm's request")
async def withdraw_firm_request(
    caller: Annotated[Caller, access_to(WithdrawFirmRequest)], firm_request_id: PathId
) -> FirmRequestView:
    return await caller.call(WithdrawFirmRequest(firm_request_id=firm_request_id))
