"""Twilio's Calls resource (create, fetch, list, hang up) and call recordings.

https://www.twilio.com/docs/voice/api/call-resource
"""

import io
import math
import wave
from array import array
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request, Response

from .ids import new_sid
from .message import Call
from .parties import is_phone, shown
from .twilio_account import ensure_may_call
from .twilio_http import Form, Refused, SentForm, apply_fault, authenticated, created, moment
from .twilio_http import not_found as missing
from .twilio_http import page as one_page
from .world import TheWorld

EVENTS = {"initiated", "ringing", "answered", "completed"}
SAMPLES_A_SECOND = 8000

router = APIRouter(
    prefix="/2010-04-01/Accounts/{account_sid}", dependencies=[authenticated], tags=["Twilio"]
)


@router.post("/Calls.json")
async def call(form: SentForm, world: TheWorld) -> Response:
    """Create a call. Fails with Twilio's codes 21201, 21205, 21211-21213, or 20429 at capacity."""
    new = _read(form)
    first, inline = form.hook("Url", 21205), form.get("Twiml")
    fallback = form.hook("FallbackUrl", 21205)
    if first is None and not inline:
        raise Refused(400, 21205, "Url parameter is required.")
    ensure_may_call(world, new.sender, new.to)
    fault = world.fault_for("call", new.to)
    await apply_fault(fault)
    if world.exchange.full:
        raise Refused(429, 20429, "Too Many Requests")
    resource = view(new, world.settings.account_sid)
    new.arrived = fault is None or fault.mode != "accept-then-drop"
    world.ledger.add(new)
    world.metrics.messages.labels("call").inc()
    if new.arrived:
        world.exchange.dial(
            new,
            first=first,
            inline=inline,
            fallback=fallback,
            ring_for=_seconds(form.get("Timeout"), 60.0),
            fault=fault,
        )
    return created(fault, resource)


@router.get("/Calls.json")
async def listed(
    request: Request,
    world: TheWorld,
    *,
    to: Annotated[str, Query(alias="To")] = "",
    status: Annotated[str, Query(alias="Status")] = "",
    size: Annotated[int, Query(alias="PageSize", ge=1, le=1000)] = 50,
    index: Annotated[int, Query(alias="Page", ge=0)] = 0,
) -> dict[str, Any]:
    """List calls, newest first, optionally filtered by recipient and status."""
    found = [
        view(message, world.settings.account_sid)
        for message in world.ledger.accepted()
        if isinstance(message, Call) and to in {"", message.to} and status in {"", message.status}
    ]
    return one_page(request, "calls", found, index, size)


@router.get("/Calls/{sid}.json")
async def fetched(sid: str, request: Request, world: TheWorld) -> dict[str, Any]:
    """Return the current state of a call."""
    return view(_found(sid, request, world), world.settings.account_sid)


@router.post("/Calls/{sid}.json")
async def changed(sid: str, request: Request, form: SentForm, world: TheWorld) -> dict[str, Any]:
    """End a call: ``canceled`` before it is answered, ``completed`` at any time."""
    found = _found(sid, request, world)
    status = form.get("Status")
    if status not in {"canceled", "completed"}:
        raise Refused(400, 21220, f"Unable to update the call to status '{status}'")
    if status == "completed" or found.answered_at is None:
        await world.exchange.hang_up(sid, status)
    return view(found, world.settings.account_sid)


@router.get("/Recordings/RE{name}.wav")
async def recording(name: str) -> Response:
    """Return a one-second tone in place of a real recording."""
    del name
    turn = math.tau * 440 / SAMPLES_A_SECOND
    tone = array("h", (int(8000 * math.sin(turn * at)) for at in range(SAMPLES_A_SECOND)))
    content = io.BytesIO()
    with wave.open(content, "wb") as file:
        file.setparams((1, tone.itemsize, SAMPLES_A_SECOND, 0, "NONE", ""))
        file.writeframes(tone.tobytes())
    return Response(content.getvalue(), media_type="audio/x-wav")


def _found(sid: str, request: Request, world: TheWorld) -> Call:
    message = world.ledger.get(sid)
    if not isinstance(message, Call):
        raise missing(request)
    return message


def _read(form: Form) -> Call:
    to, sender = form.get("To"), form.get("From")
    if not to:
        raise Refused(400, 21201, "No 'To' number is specified")
    if not is_phone(to):
        raise Refused(400, 21211, f"Invalid 'To' Phone Number: {to}")
    if not sender:
        raise Refused(400, 21213, "A 'From' phone number is required.")
    if not is_phone(sender):
        raise Refused(400, 21212, f"Invalid 'From' Phone Number: {sender}")
    return Call(
        id=new_sid("CA"),
        to=to,
        sender=sender,
        status="queued",
        callback=form.hook("StatusCallback", 21205),
        events=[each for each in form.all("StatusCallbackEvent") if each in EVENTS]
        or ["completed"],
    )


def _seconds(text: str, otherwise: float) -> float:
    return float(text) if text.isdecimal() else otherwise


def view(call: Call, account_sid: str) -> dict[str, Any]:
    """Serialise a call as Twilio's Call resource."""
    uri = f"/2010-04-01/Accounts/{account_sid}/Calls/{call.id}"
    return {
        "account_sid": account_sid,
        "answered_by": None,
        "api_version": "2010-04-01",
        "caller_name": None,
        "date_created": moment(call.sent_at),
        "date_updated": moment(call.changed_at),
        "direction": call.direction,
        "duration": None if call.seconds is None else str(call.seconds),
        "end_time": moment(call.ended_at),
        "forwarded_from": None,
        "from": call.sender,
        "from_formatted": shown(call.sender),
        "group_sid": None,
        "parent_call_sid": call.parent,
        "phone_number_sid": None,
        "price": None,
        "price_unit": "USD",
        "queue_time": "0",
        "sid": call.id,
        "start_time": moment(call.answered_at),
        "status": "ringing" if call.status == "initiated" else call.status,
        "subresource_uris": {
            "events": f"{uri}/Events.json",
            "recordings": f"{uri}/Recordings.json",
        },
        "to": call.to,
        "to_formatted": shown(call.to),
        "trunk_sid": None,
        "uri": f"{uri}.json",
    }
