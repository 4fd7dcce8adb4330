"""Staff API routes for on-call status, rosters, shift swaps and escalation plans."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Query, Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to, operator
from services.notify.contract.operations.escalation import ListEscalationPlans, SetEscalationPlan
from services.notify.contract.operations.on_call import AskTestCall, GetOnCall, SetOnCall
from services.notify.contract.operations.roster import (
    ListRosters,
    MakeOverride,
    RemoveOverride,
    RemoveRotation,
    SetRotation,
)
from services.notify.contract.operations.swaps import AnswerSwap, AskSwap
from services.notify.contract.types.escalation import EscalationPlans, EscalationPlanView
from services.notify.contract.types.on_call import OnCall, OnCallNow
from services.notify.contract.types.roster import OverrideView, Rosters, RotationView, SwapView

router = resource("operator: on call", *WRITES)
Duty = Annotated[Caller, operator("duty_officer")]
DutyCentre = Annotated[Caller, operator("duty_officer", "administrator")]


@router.get("/operator/on-call", summary="Get the current and next on-call staff")
async def get_on_call(caller: DutyCentre) -> OnCallNow:
    return await caller.call(GetOnCall())


@router.put(
    "/operator/on-call", summary="Set the backup phones to call if the roster does not respond"
)
async def set_on_call(
    caller: Duty,
    request: Annotated[SetOnCall, from_body(SetOnCall, fill={"utility": lambda c: c.utility})],
) -> OnCall:
    return await caller.call(request)


@router.post(
    "/operator/on-call/test-call", status_code=204, summary="Place a test call to your own phone"
)
async def ask_test_call(caller: Annotated[Caller, access_to(AskTestCall)]) -> Response:
    await caller.call(AskTestCall())
    return Response(status_code=204)


@router.get(
    "/operator/rosters", summary="List each on-call tier's shifts, gaps and double bookings"
)
async def list_rosters(
    caller: Annotated[Caller, access_to(ListRosters)], request: Annotated[ListRosters, Query()]
) -> Rosters:
    return await caller.call(request)


@router.put(
    "/operator/rosters/{line}/rotations/{begins_on}",
    summary="Set an on-call tier's rotation from a date",
)
async def set_rotation(
    caller: Annotated[Caller, access_to(SetRotation)],
    request: Annotated[SetRotation, from_body(SetRotation, "line", "begins_on")],
) -> RotationView:
    return await caller.call(request)


@router.delete(
    "/operator/rosters/{line}/rotations/{begins_on}",
    status_code=204,
    summary="Remove a rotation, so that the previous one continues",
)
async def remove_rotation(
    caller: Annotated[Caller, access_to(RemoveRotation)],
    request: Annotated[RemoveRotation, from_body(RemoveRotation, "line", "begins_on")],
) -> Response:
    await caller.call(request)
    return Response(status_code=204)


@router.post(
    "/operator/rosters/{line}/overrides",
    status_code=201,
    summary="Override an on-call tier for a period",
)
async def make_override(
    caller: Annotated[Caller, access_to(MakeOverride)],
    request: Annotated[MakeOverride, from_body(MakeOverride, "line")],
) -> OverrideView:
    return await caller.call(request)


@router.delete("/operator/overrides/{override_id}", status_code=204, summary="Remove an override")
async def remove_override(
    caller: Annotated[Caller, access_to(RemoveOverride)], override_id: PathId
) -> Response:
    await caller.call(RemoveOverride(override_id=override_id))
    return Response(status_code=204)


@router.post(
    "/operator/rosters/{line}/swaps", status_code=201, summary="Ask a colleague to take a shift"
)
async def ask_swap(
    caller: Annotated[Caller, access_to(AskSwap)],
    request: Annotated[AskSwap, from_body(AskSwap, "line")],
) -> SwapView:
    return await caller.call(request)


@router.post(
    "/operator/swaps/{swap_id}/actions/{answer}",
    status_code=204,
    summary="Accept, decline or withdraw a shift swap",
)
async def answer_swap(
    caller: Annotated[Caller, access_to(AnswerSwap)],
    swap_id: PathId,
    answer: Literal["accept", "decline", "withdraw"],
) -> Response:
    await caller.call(AnswerSwap(swap_id=swap_id, answer=answer))
    return Response(status_code=204)


@router.get("/operator/escalation-plans", summary="List the escalation plan for each severity")
async def list_escalation_plans(
    caller: Annotated[Caller, access_to(ListEscalationPlans)],
) -> EscalationPlans:
    return await caller.call(ListEscalationPlans())


@router.put(
    "/operator/escalation-plans/{severity}", summary="Set the escalation plan for a severity"
)
async def set_escalation_plan(
    caller: Annotated[Caller, access_to(SetEscalationPlan)],
    request: Annotated[SetEscalationPlan, from_body(SetEscalationPlan, "severity")],
) -> EscalationPlanView:
    return await caller.call(request)
