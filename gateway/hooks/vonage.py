"""Vonage's webhooks: delivery status, incoming SMS, and the alarm call.

Set the Vonage application's inbound URL to `/hooks/vonage/sms`. The other URLs are sent with each
message or call.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request, Response
from fastapi.responses import JSONResponse

from gateway.hooks import delivery_status
from gateway.hooks.speech import (
    REPEATS,
    SECONDS_TO_ANSWER,
    AlarmCall,
    Prompt,
    is_acknowledgement,
    is_stop,
)
from gateway.hooks.vonage_signature import Signed
from gateway.platform.state import gateway_of
from services.chassis import clock
from services.notify.contract.call_addresses import call_address
from services.notify.contract.operations.subscriptions import EndSubscriptionsByText
from services.notify.contract.operations.taking import AcknowledgeByText
from services.notify.contract.telephony import talk_actions

router = APIRouter(prefix="/hooks/vonage", include_in_schema=False)
Reference = Annotated[str, Query(max_length=20)]
More = Annotated[int, Query(ge=0)]
STALE_REPLY = timedelta(minutes=15)
"""Maximum age of an SMS reply.

Vonage retries for a day; a late `1` could take the wrong incident.
"""


@router.post("/status")
async def status(http: Request, payload: Signed) -> Response:
    """Record the status of an SMS. Vonage retries until the response is 200."""
    error = payload.get("error") or {}
    await delivery_status.record(
        http,
        provider_id=str(payload.get("message_uuid", "")),
        delivery_id=str(payload.get("client_ref") or "")[:64],
        status=str(payload.get("status", "")),
        error=str(error.get("title", "")),
    )
    return Response(status_code=200)


@router.post("/sms")
async def incoming_sms(http: Request, payload: Signed) -> Response:
    """Acknowledge an alarm on the SMS `1`, or unsubscribe its sender on `STOPP`.

    Notify sends the confirmation, since a Vonage webhook cannot return one. If notify is down,
    Vonage retries.
    """
    phone, text = _e164(payload.get("from")), str(payload.get("text", ""))
    call, key = gateway_of(http).services.call, str(payload.get("message_uuid", ""))
    if is_stop(text):
        await call(EndSubscriptionsByText(phone=phone), key=key, trace=http.scope["trace"])
    elif _age(payload) <= STALE_REPLY:
        is_one = is_acknowledgement(text)
        request = AcknowledgeByText(phone=phone, at=clock.now(), is_one=is_one, answer=True)
        await call(request, key=key, trace=http.scope["trace"])
    return Response(status_code=200)


@router.post("/voice/event")
async def call_event(
    http: Request, payload: Signed, delivery: Annotated[str, Query(max_length=64)] = ""
) -> Response:
    """Record the status of a call.

    `completed` may follow `busy` or `timeout`, so it counts only for a call that has a duration.
    """
    if payload.get("status") == "completed" and str(payload.get("duration") or 0) == "0":
        return Response(status_code=200)
    await delivery_status.record(
        http,
        provider_id=str(payload.get("uuid", "")),
        delivery_id=delivery,
        status=str(payload.get("status", "")),
        error=str(payload.get("detail") or ""),
    )
    return Response(status_code=200)


@router.post("/voice/announce")
async def announce(http: Request, payload: Signed, ref: Reference = "", more: More = 0) -> Response:
    """Return the alarm call's opening NCCO. `more` is the number of further reports it covers."""
    called = (payload.get("payload") or payload).get(
        "to"
    )  # the call echoes the number in `payload`
    call = AlarmCall(gateway_of(http), ref, more)
    return _speaking(call, await call.announcement(_e164(called)))


@router.post("/voice/ack")
async def acknowledge(
    http: Request, payload: Signed, ref: Reference = "", more: More = 0
) -> Response:
    """Handle a key press during an alarm call. If no key was pressed, let the call end."""
    key = str((payload.get("dtmf") or {}).get("digits") or "")
    if not key:
        return Response(status_code=204)
    call = AlarmCall(gateway_of(http), ref, more)
    return _speaking(call, await call.answer(key, _e164(payload.get("to"))))


def _speaking(call: AlarmCall, prompt: Prompt) -> Response:
    """Return an NCCO that speaks a prompt, repeating it if a key press is expected.

    https://developer.vonage.com/en/voice/voice-api/ncco-reference
    """
    talk = talk_actions(prompt.words)
    if not prompt.listens:
        return JSONResponse(talk)
    repeated = [{**talk[0], "loop": REPEATS}] if len(talk) == 1 else talk * REPEATS
    call, settings = prompt.about or call, call.gateway.settings
    secret, home = settings.vonage.signature_secret, settings.public_url.rstrip("/")
    answer_to = call_address(home, "ack", secret, ref=call.reference, more=call.more)
    return JSONResponse(
        [
            *({**each, "bargeIn": True} for each in repeated),
            {
                "action": "input",
                "type": ["dtmf"],
                "dtmf": {"maxDigits": 1, "timeOut": SECONDS_TO_ANSWER},
                "eventUrl": [answer_to],
            },
        ]
    )


def _age(message: dict[str, Any]) -> timedelta:
    """Return the time since Vonage received the message; zero if that is unknown."""
    try:
        return clock.now() - datetime.fromisoformat(message["timestamp"])
    except KeyError, TypeError, ValueError:
        return timedelta(0)


def _e164(number: object) -> str:
    """Convert a Vonage phone number, which lacks the leading plus, to E.164."""
    return f"+{str(number or '').lstrip('+')}"
