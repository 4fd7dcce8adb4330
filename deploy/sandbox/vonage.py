"""A simulator of the parts of Vonage's Messages and Voice APIs that the portal uses.

https://developer.vonage.com/en/api/messages and https://developer.vonage.com/en/api/voice
"""

import json
import re
import uuid
from typing import Any

import jwt
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field

from .faults import Fault
from .loopback import ensure_loopback
from .message import Call, Hook, Sms
from .parties import is_sender
from .twilio_http import LostAnswer, Refused, apply_fault
from .world import TheWorld, World

NUMBER = re.compile(r"[1-9]\d{6,14}")
"""An E.164 number without the leading plus sign."""


class Rejected(Refused):
    """Vonage's error: an RFC 7807 problem. ``kind`` ends the URL of its type."""

    def __init__(self, status: int, kind: str, title: str, parameter: str = "") -> None:
        super().__init__(status, status, title)
        self.problem: dict[str, Any] = {
            "type": f"https://developer.nexmo.com/api-errors/{kind}",
            "title": title,
            "detail": title,
            "instance": uuid.uuid4().hex,
        }
        if parameter:
            self.problem["invalid_parameters"] = [{"name": parameter, "reason": "is not valid"}]

    def answer(self) -> JSONResponse:
        headers = {"Retry-After": "1"} if self.status == 429 else {}
        return JSONResponse(self.problem, self.status, headers)


async def _admit(world: World, to: str) -> Fault | None:
    """Raise Vonage's error for a bad recipient, low balance or injected request failure.

    Otherwise return the injected fault, if any, for the caller to apply to the delivery.
    """
    if not NUMBER.fullmatch(to):
        raise Rejected(422, "messages-olympus#1430", "Invalid recipient", "to")
    if world.accounts.vonage_balance <= 0:
        raise Rejected(402, "#low-balance", "Low balance")
    fault = world.fault_for("vonage", f"+{to}")
    try:
        await apply_fault(fault)
    except Refused as refused:
        code = 1000 if refused.status == 429 else 1030
        raise Rejected(refused.status, f"messages-olympus#{code}", refused.message) from None
    return fault


async def _authenticated(request: Request, world: TheWorld) -> None:
    """Raise 401 unless the request has a JWT signed with the application's key.

    `exp` is compared only with `iat`, because tests may shift the portal's clock.
    """
    account = world.settings.vonage
    token = request.headers.get("authorization", "").removeprefix("Bearer ")
    try:
        if account is None:
            raise jwt.InvalidTokenError
        private = load_pem_private_key(account.private_key.encode(), None)
        claims = jwt.decode(
            token,
            jwt.Key.load(private.public_key(), "RS256"),  # type: ignore[arg-type] # an RSA key
            options={"verify_exp": False, "verify_iat": False, "require": ["iat", "jti"]},
        )
        is_expired = "exp" in claims and claims["exp"] <= claims["iat"]
        if is_expired or claims.get("application_id") != account.application_id:
            raise jwt.InvalidTokenError
    except jwt.InvalidTokenError:
        raise Rejected(401, "#unauthorized", "Unauthorized") from None


router = APIRouter(prefix="/v1", dependencies=[Depends(_authenticated)], tags=["Vonage"])


class NewText(BaseModel):
    """The request body for sending an SMS."""

    channel: str = Field(pattern="^sms$")
    message_type: str = Field(pattern="^text$")
    to: str
    sender: str = Field(alias="from", min_length=1, max_length=15)
    text: str = Field(min_length=1, max_length=1000)
    client_ref: str = Field(default="", max_length=100)
    webhook_url: str = ""


class Phone(BaseModel):
    """A phone endpoint of a call: the caller or the callee."""

    type: str = Field(pattern="^phone$")
    number: str


class NewCall(BaseModel):
    """The request body for creating a call, with an inline NCCO."""

    to: list[Phone] = Field(min_length=1, max_length=1)
    sender: Phone = Field(alias="from")
    ncco: list[dict[str, Any]] = Field(min_length=1)
    event_url: list[str] = []
    ringing_timer: float = Field(default=60, ge=1, le=120)


@router.post("/messages")
async def send(new: NewText, world: TheWorld) -> Response:
    """Send an SMS."""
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
    if not is_sender(sms.sender):
        raise Rejected(422, "messages-olympus#1420", "Invalid sender", "from")
    fault = await _admit(world, new.to)
    world.metrics.messages.labels("sms").inc()
    world.texting.send(sms, fault)
    return _answer(fault, 202, {"message_uuid": sms.id})


@router.post("/calls")
async def call(new: NewCall, world: TheWorld) -> Response:
    """Create an outbound call."""
    made = Call(
        id=str(uuid.uuid4()),
        to=f"+{new.to[0].number}",
        sender=f"+{new.sender.number}",
        status="queued",
        callback=_hook(*new.event_url),
        events=["initiated", "ringing", "answered", "completed"],
        carrier="vonage",
    )
    fault = await _admit(world, new.to[0].number)
    made.arrived = fault is None or fault.mode != "accept-then-drop"
    world.ledger.add(made)
    world.metrics.messages.labels("call").inc()
    if made.arrived:
        content = json.dumps(new.ncco)
        world.exchange.dial(made, inline=content, ring_for=new.ringing_timer, fault=fault)
    return _answer(fault, 201, {"uuid": made.id, "status": "started", "direction": "outbound"})


@router.get("/calls")
async def calls(world: TheWorld, page_size: int = 10) -> dict[str, Any]:
    """List the application's calls, newest first."""
    own = [m for m in world.ledger.accepted() if isinstance(m, Call) and m.carrier == "vonage"]
    listed = [{"uuid": each.id, "direction": "outbound"} for each in own[:page_size]]
    return {
        "count": len(own),
        "page_size": page_size,
        "record_index": 0,
        "_embedded": {"calls": listed},
    }


class CallMove(BaseModel):
    """The request body for modifying a call in progress."""

    action: str = Field(pattern="^hangup$")


@router.put("/calls/{call_id}")
async def change(call_id: uuid.UUID, move: CallMove, world: TheWorld) -> Response:
    """Hang up a call, whether or not it has been answered."""
    del move
    found = world.ledger.get(str(call_id))
    if not isinstance(found, Call):
        raise Rejected(404, "#not-found", "Not Found")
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
