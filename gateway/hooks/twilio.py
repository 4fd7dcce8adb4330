"""Twilio's webhooks: delivery status, incoming SMS, and the alarm call."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlencode

from fastapi import APIRouter, Query, Request, Response
from twilio.twiml.messaging_response import MessagingResponse
from twilio.twiml.voice_response import Gather, VoiceResponse

from gateway.hooks import delivery_status
from gateway.hooks.signature import Parameters, Signed
from gateway.hooks.speech import (
    REPEATS,
    SECONDS_TO_ANSWER,
    AlarmCall,
    Prompt,
    is_acknowledgement,
    is_stop,
)
from gateway.platform.rpc import CallFailed
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from services.chassis import clock
from services.chassis.messages import Command
from services.notify.contract.operations.on_call import RecordSmsBlock
from services.notify.contract.operations.subscriptions import EndSubscriptionsByText
from services.notify.contract.operations.taking import AcknowledgeByText
from services.notify.contract.telephony import TWILIO_VOICE
from services.notify.contract.types.incidents import TextAnswer

router = APIRouter(prefix="/hooks/twilio", include_in_schema=False)
Reference = Annotated[str, Query(max_length=20)]
More = Annotated[int, Query(ge=0)]
BLOCKS_SMS = dict.fromkeys(
    ("STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "REVOKE", "OPTOUT"), True
) | dict.fromkeys(("START", "YES", "UNSTOP"), False)
"""The replies after which Twilio itself blocks, or unblocks, our SMS to the sender.

https://www.twilio.com/docs/messaging/tutorials/advanced-opt-out
"""


@router.post("/status")
async def status(
    http: Request, params: Signed, delivery: Annotated[str, Query(max_length=64)] = ""
) -> Response:
    """Record the status of an SMS or a call. Twilio retries a 5xx as `TWILIO_RETRIES` asks."""
    await delivery_status.record(
        http,
        provider_id=params.get("MessageSid") or params.get("CallSid") or "",
        delivery_id=delivery,
        status=params.get("MessageStatus") or params.get("CallStatus") or "",
        error=params.get("ErrorCode", ""),
    )
    return Response(status_code=204)


@router.post("/sms")
async def incoming_sms(http: Request, params: Signed) -> Response:
    """Acknowledge an alarm on `1`, or unsubscribe on `STOPP`. Unknown senders get no reply."""
    phone, text = params.get("From", ""), params.get("Body", "")
    if (blocked := BLOCKS_SMS.get(text.strip().upper())) is not None:
        block, key = RecordSmsBlock(phone=phone, blocked=blocked), params.get("MessageSid", "")
        await gateway_of(http).services.call(block, key=f"{key}.block", trace=http.scope["trace"])
    is_one = is_acknowledgement(text)
    taking = AcknowledgeByText(phone=phone, at=clock.now(), is_one=is_one)
    request: Command[TextAnswer] = EndSubscriptionsByText(phone=phone) if is_stop(text) else taking
    try:
        answer = await gateway_of(http).services.call(
            request, key=params.get("MessageSid", ""), trace=http.scope["trace"]
        )
        content = answer.said
    except CallFailed:
        if request is not taking:
            raise
        content = texts().text("voice.text_not_recorded", "nb") if is_one else ""
    response = MessagingResponse()
    if content:
        response.message(content)
    return _twiml(str(response))


@router.post("/voice/announce")
async def announce(http: Request, params: Signed, ref: Reference = "", more: More = 0) -> Response:
    """Return the alarm call's opening TwiML. `more` is the number of further reports it covers."""
    call = AlarmCall(gateway_of(http), ref, more)
    return _speaking(call, await call.announcement(_called(params)))


@router.post("/voice/ack")
async def acknowledge(
    http: Request, params: Signed, ref: Reference = "", more: More = 0
) -> Response:
    """Handle a key press during an alarm call."""
    call = AlarmCall(gateway_of(http), ref, more)
    return _speaking(call, await call.answer(params.get("Digits", ""), _called(params)))


def _called(params: Parameters) -> str:
    return params.get("To") or params.get("Called") or ""


def _speaking(call: AlarmCall, prompt: Prompt) -> Response:
    """Return TwiML that speaks a prompt, repeating it if a key press is expected."""
    response = VoiceResponse()
    if not prompt.listens:
        response.say(prompt.words, **TWILIO_VOICE)
        return _twiml(str(response))
    call = prompt.about or call
    home = call.gateway.settings.public_url.rstrip("/")
    about = urlencode({"ref": call.reference, "more": call.more})
    for _ in range(REPEATS):
        gather = Gather(
            num_digits=1,
            action=f"{home}/hooks/twilio/voice/ack?{about}",
            method="POST",
            timeout=SECONDS_TO_ANSWER,
            input="dtmf",
        )
        gather.say(prompt.words, **TWILIO_VOICE)
        response.append(gather)
    return _twiml(str(response))


def _twiml(document: str) -> Response:
    return Response(document, media_type="text/xml")
