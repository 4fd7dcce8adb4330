"""Staff API routes for on-call status, rosters, shift swaps and escalation plans."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Response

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
from services.notify.contract.types.on_call import OnCall, OnCallNow

router = resource("operator: on call", *WRITES)
Duty = Annotated[Caller, operator("duty_officer")]
DutyCentre = Annotated[Caller, operator("duty_officer", "administrator")]

router.forward("POST", "/operator/on-call/test-call", AskTestCall, 204)
router.forward("GET", "/operator/rosters", ListRosters)
router.forward("PUT", "/operator/rosters/{line}/rotations/{begins_on}", SetRotation)
router.forward("DELETE", "/operator/rosters/{line}/rotations/{begins_on}", RemoveRotation, 204)
router.forward("POST", "/operator/rosters/{line}/overrides", MakeOverride, 201)
router.forward("DELETE", "/operator/overrides/{override_id}", RemoveOverride, 204)
router.forward("POST", "/operator/rosters/{line}/swaps", AskSwap, 201)
router.forward("GET", "/operator/escalation-plans", ListEscalationPlans)
router.forward("PUT", "/operator/escalation-plans/{severity}", SetEscalationPlan)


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
