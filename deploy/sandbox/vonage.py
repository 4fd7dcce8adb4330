"""Vonage's Messages and Voice APIs, as far as the portal uses them: text, call, hang up.

https://developer.vonage.com/en/api/messages and https://developer.vonage.com/en/api/voice
"""

import json
import uuid
from typing import Annotated, Any

import jwt
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field

from .faults import Fault
from .loopback import ensure_loopback
from .message import Call, Hook, Sms
from .twilio_http import LostAnswer, Refused, meet
from .world import TheWorld


async def _authenticated(request: Request, world: TheWorld) -> None:
    """Raise 401 unless a token of our application's key proves it. Its times are compared with each
    other alone: the portal's clock may be moved in a test.
    """
    account = world.settings.vonage
    token = request.headers.get("authorization", "").removeprefix("Bearer ")
    try:
        if account is None:
            raise jwt.InvalidTokenError
        private = load_pem_private_key(account.private_key.encode(), None)
        claims = jwt.decode(
            token,
            private.public_key(),  # type: ignore[arg-type]  # an RSA key, as its maker says
            algorithms=["RS256"],
            options={"verify_exp": False, "verify_iat": False, "require": ["iat", "jti"]},
        )
        is_expired = "exp" in claims and claims["exp"] <= claims["iat"]
        if is_expired or claims.get("application_id") != account.application_id:
            raise jwt.InvalidTokenError
    except jwt.InvalidTokenError:
        raise Refused(401, 401, "Unauthorized") from None


router = APIRouter(prefix="/v1", dependencies=[Depends(_authenticated)], tags=["Vonage"])
Number = Annotated[str, Field(pattern=r"^[1-9]\d{6,14}$")]
"""E.164 without its plus."""


class NewText(BaseModel):
    """A text message."""

    channel: str = Field(pattern="^sms$")
    message_type: str = Field(pattern="^text$")
    to: Number
    sender: str = Field(alias="from", min_length=1, max_length=15)
    text: str = Field(min_length=1, max_length=1000)
    client_ref: str = Field(default="", max_length=100)
    webhook_url: str = ""


class Phone(BaseModel):
    """Who rings, or is rung."""

    type: str = Field(pattern="^phone$")
    number: Number


class NewCall(BaseModel):
    """A call; what is said comes with it."""

    to: list[Phone] = Field(min_length=1, max_length=1)
    sender: Phone = Field(alias="from")
    ncco: list[dict[str, Any]] = Field(min_length=1)
    event_url: list[str] = []
    ringing_timer: float = Field(default=60, ge=1, le=120)


@router.post("/messages")
async def send(new: NewText, world: TheWorld) -> Response:
    """Send a text."""
    sms = Sms(
        id=str(uuid.uuid4()),
        to=f"+{new.to}",
        sender=f"+{new.sender}" if new.sender.isdecimal() else new.sender,
        body=new.text,
        status="queued",
        callback=_hook(new.webhook_url),
        carrier="vonage",
        client_ref=new.client_ref,
    )
    fault = world.fault_for("vonage", sms.to)
    await meet(fault)
    world.metrics.messages.labels("sms").inc()
    world.texting.send(sms, fault)
    return _answer(fault, 202, {"message_uuid": sms.id})


@router.post("/calls")
async def call(new: NewCall, world: TheWorld) -> Response:
    """Ring somebody."""
    made = Call(
        id=str(uuid.uuid4()),
        to=f"+{new.to[0].number}",
        sender=f"+{new.sender.number}",
        status="queued",
        callback=_hook(*new.event_url),
        events=["initiated", "ringing", "answered", "completed"],
        carrier="vonage",
    )
    fault = world.fault_for("vonage", made.to)
    await meet(fault)
    made.arrived = fault is None or fault.mode != "accept-then-drop"
    world.ledger.add(made)
    world.metrics.messages.labels("call").inc()
    if made.arrived:
        said = json.dumps(new.ncco)
        world.exchange.dial(made, inline=said, ring_for=new.ringing_timer, fault=fault)
    return _answer(fault, 201, {"uuid": made.id, "status": "started", "direction": "outbound"})


class CallMove(BaseModel):
    """What is done with a call that goes on."""

    action: str = Field(pattern="^hangup$")


@router.put("/calls/{call_id}")
async def change(call_id: uuid.UUID, move: CallMove, world: TheWorld) -> Response:
    """Hang up, whether somebody has answered or not."""
    del move
    found = world.ledger.get(str(call_id))
    if not isinstance(found, Call):
        raise Refused(404, 404, "Not Found")
    await world.exchange.hang_up(found.id)
    return Response(status_code=204)


def _hook(url: str = "") -> Hook | None:
    if not url:
        return None
    ensure_loopback(url)
    return Hook(url=url)


def _answer(fault: Fault | None, status: int, resource: dict[str, Any]) -> Response:
    if fault is not None and fault.mode == "answer-lost":
        return LostAnswer()
    return JSONResponse(resource, status)
