"""API routes for step-up: re-authenticating within a session before a sensitive action."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.login.api.sessions import SignedInPerson, signed_in_person
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import SignedIn
from gateway.platform.session.check import SessionCheck
from gateway.platform.state import gateway_of
from services.chassis.messages import Message
from services.identity.contract.operations.step_up import AskStepUpPasskey, SendStepUpCode, StepUp
from services.identity.contract.types.enums import FactorMethod
from services.identity.contract.types.factors import FactorAnswer

router = resource("step-up", *WRITES)


class Proof(Message):
    """Any configured factor. For a passkey, `code` is the browser's WebAuthn response as JSON."""

    method: FactorMethod
    code: FactorAnswer


router.forward("POST", "/sessions/current/step-up/options", AskStepUpPasskey)


@router.post(
    "/sessions/current/step-up/code", status_code=202, summary="Send an SMS code for a step-up"
)
async def send_step_up_code(caller: SignedIn) -> Response:
    await caller.call(SendStepUpCode(caller=caller.origin))
    return Response(status_code=202)


@router.post(
    "/sessions/current/step-up",
    response_model_exclude_none=True,
    summary="Re-authenticate with a second factor and rotate the session secret",
)
async def step_up(
    http: Request, response: Response, caller: SignedIn, proof: Annotated[Proof, STRICT_JSON]
) -> SignedInPerson:
    opened = await caller.call(StepUp(method=proof.method, code=proof.code))
    gateway_of(http).part(SessionCheck).invalidate(caller.secret, caller.portal)
    return signed_in_person(response, opened, token=not caller.by_cookie)
