"""Staff API routes for internal opinions and units. A case's `opinions` field lists its own."""

from __future__ import annotations

from typing import Annotated

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.cases.contract.operations.opinions import (
    AddUnit,
    AnswerOpinion,
    DeleteUnit,
    ListUnits,
    ListWaitingOpinions,
    RequestOpinion,
    SetUnit,
    WithdrawOpinionRequest,
)
from services.cases.contract.types.opinions import OpinionView, Units, UnitView, WaitingOpinions

router = resource("operator: opinions", *WRITES)
Staff = Annotated[Caller, operator()]


@router.get("/operator/units", summary="List the units that can be asked for an opinion")
async def list_units(caller: Staff) -> Units:
    return await caller.call(ListUnits())


@router.post("/operator/units", summary="Add a unit", status_code=201)
async def add_unit(
    caller: Annotated[Caller, access_to(AddUnit)], request: Annotated[AddUnit, from_body(AddUnit)]
) -> UnitView:
    return await caller.call(request)


@router.put("/operator/units/{unit_id}", summary="Update a unit")
async def set_unit(
    caller: Annotated[Caller, access_to(SetUnit)],
    request: Annotated[SetUnit, from_body(SetUnit, "unit_id")],
) -> UnitView:
    return await caller.call(request)


@router.delete("/operator/units/{unit_id}", summary="Delete a unit that has no open requests")
async def delete_unit(caller: Annotated[Caller, access_to(DeleteUnit)], unit_id: PathId) -> Units:
    return await caller.call(DeleteUnit(unit_id=unit_id))


@router.get("/operator/opinions", summary="List the opinions that the caller owes or waits for")
async def list_waiting_opinions(caller: Staff) -> WaitingOpinions:
    return await caller.call(ListWaitingOpinions())


@router.post("/cases/{case_id}/opinions", summary="Ask a unit for its opinion", status_code=201)
async def request_opinion(
    caller: Annotated[Caller, access_to(RequestOpinion)],
    request: Annotated[RequestOpinion, from_body(RequestOpinion, "case_id")],
) -> OpinionView:
    return await caller.call(request)


@router.post("/cases/{case_id}/opinions/{opinion_id}/answer", summary="Give the unit's opinion")
async def answer_opinion(
    caller: Staff,
    request: Annotated[AnswerOpinion, from_body(AnswerOpinion, "case_id", "opinion_id")],
) -> OpinionView:
    return await caller.call(request)


@router.post("/cases/{case_id}/opinions/{opinion_id}/withdraw", summary="Withdraw a request")
async def withdraw_opinion_request(
    caller: Annotated[Caller, access_to(WithdrawOpinionRequest)],
    case_id: PathId,
    opinion_id: PathId,
) -> OpinionView:
    return await caller.call(WithdrawOpinionRequest(case_id=case_id, opinion_id=opinion_id))
