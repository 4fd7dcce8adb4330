"""Webhooks for incoming calls to the duty number. Each call becomes an incident.

The call is forwarded to the person on call, then to the next, then to everyone. No handler waits
for a backend service.

Configure three URLs for the number at Twilio: `/hooks/twilio/voice/incoming?utility=` for incoming
calls, `/hooks/twilio/voice/incoming/ended?utility=` for status changes, and, as the fallback for
when the gateway is down, the static TwiML file that the lifeline writes.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Any

from fastapi import APIRouter, Query, Request, Response

from gateway.emergency.lane import EmergencyLane
from gateway.emergency.on_call import phones_on_call
from gateway.hooks import answering
from gateway.hooks.signature import Parameters, Signed
from gateway.platform.state import gateway_of
from gateway.platform.texts import texts
from services.chassis import clock
from services.chassis.logging import logger
from services.notify.contract.references import is_reference
from services.notify.contract.types.on_call import MOST_AT_ONCE

log = logger(__name__)
router = APIRouter(prefix=answering.PATH, include_in_schema=False)
Utility = Annotated[str, Query(pattern="^[a-z0-9-]{1,40}$")]
CallId = Annotated[str, Query(pattern="^CA[0-9a-zA-Z]{1,62}$")]
Caller = Annotated[str, Query(max_length=256)]
"""Query parameter with the original caller's phone number.

It is needed because Twilio's `From` on a forwarded call is the portal's own number. URLs issued by
older releases lack it.
"""
SEVERITY = {"answered": 3, "given_up": 2, "unanswered": 1}
"""Incident severity by call outcome (1 is highest). An unanswered call could be about anything."""


@router.post("")
async def put_through(
    http: Request, params: Signed, utility: Utility, step: Annotated[int, Query(ge=0, le=9)] = 0
) -> Response:
    """Call the on-call phones of one escalation step. After the last step, record a message.

    Twilio requests this URL again, with the next `step`, when a step times out.
    """
    if params.get("DialBridged") == "true":
        return _twiml(answering.hang_up())
    gateway = gateway_of(http)
    steps = _steps(phones_on_call(gateway.settings, utility, clock.now()))
    home = gateway.settings.public_url.rstrip("/")
    if step < len(steps):
        document = answering.dial(
            steps[step],
            home,
            caller_id=gateway.settings.twilio_from or params.get("To", ""),
            step=step,
            utility=utility,
            call=params.get("CallSid", ""),
            caller=params.get("From", ""),
        )
        return _twiml(document)
    reference = await _spool_call(http, params, utility, params.get("CallSid", ""), "unanswered")
    return _twiml(answering.record(home, reference))


@router.post("/screen")
async def screen(
    http: Request, params: Signed, utility: Utility, call: CallId, caller: Caller = ""
) -> Response:
    """Play the whisper prompt, which asks for a key press to rule out voicemail."""
    del params
    home = gateway_of(http).settings.public_url.rstrip("/")
    return _twiml(answering.whisper_prompt(home, utility=utility, call=call, caller=caller))


@router.post("/answered")
async def answered(
    http: Request, params: Signed, utility: Utility, call: CallId, caller: Caller = ""
) -> Response:
    """If the duty officer pressed 1, connect the caller and assign the incident to the officer."""
    if params.get("Digits") != answering.ANSWER:
        return _twiml(answering.hang_up())
    leg = {**params, "From": caller} if caller else params
    await _spool_call(http, leg, utility, call, "answered", answered_by=params.get("To", ""))
    return _twiml(answering.EMPTY)


@router.post("/ended")
async def ended(http: Request, params: Signed, utility: Utility) -> Response:
    """Handle the end of a call.

    If it was never answered, create a report so that staff call back.
    """
    await _spool_call(http, params, utility, params.get("CallSid", ""), "given_up")
    return Response(status_code=204)


@router.post("/recorded")
async def recorded(
    http: Request, params: Signed, ref: Annotated[str, Query(max_length=20)]
) -> Response:
    """Spool the URL of a finished recording."""
    if is_reference(ref) and (recording := params.get("RecordingUrl")):
        await gateway_of(http).part(EmergencyLane).spool_recording(ref, recording)
    return Response(status_code=204)


@router.post("/thanks")
async def thanks(params: Signed) -> Response:
    """End the call after the recording."""
    del params
    return _twiml(answering.thank())


def _steps(phones: Sequence[str]) -> list[Sequence[str]]:
    """Return the escalation steps: first phone, second phone, all phones, all but the first two.

    Twilio cancels the other phones of a step when one is picked up, even by its voicemail. The last
    step therefore leaves out the two that have already failed.
    """
    steps = [phones[:1], phones[1:2], phones[:MOST_AT_ONCE], phones[2:MOST_AT_ONCE]]
    return [step for step in steps if step]


async def _spool_call(
    http: Request,
    params: Parameters,
    utility: str,
    call: str,
    outcome: str,
    *,
    answered_by: str = "",
) -> str:
    """Spool a report for the call, unless one exists, and return its reference.

    Returns an empty string if the disk write fails, so that the call is still connected.
    """
    gateway, caller = gateway_of(http), params.get("From", "")
    known = answering.is_number(caller)
    description = texts().text(f"incoming.outcome.{outcome}", "nb")
    if known and outcome != "answered":
        description += " " + texts().text("incoming.call_back", "nb")
    facts: dict[str, Any] = {
        "utility": utility,
        "place": {"text": texts().text("incoming.place", "nb")},
        "description": description,
        "severity": SEVERITY[outcome],
        "unwritten": True,
        "reporter": {
            "name": texts().text("incoming.caller" if known else "incoming.hidden", "nb"),
            "phone": caller if known else "",
        },
    }
    try:
        report = await gateway.part(EmergencyLane).take_call(facts, call, caller, answered_by)
    except OSError as problem:
        log.error("call_not_stored", call=call, problem=type(problem).__name__)
        return ""
    return report.reference


def _twiml(document: str) -> Response:
    return Response(document, media_type="text/xml")
