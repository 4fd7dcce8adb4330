"""TwiML for a call to the duty number, in bokmål."""

from __future__ import annotations

from collections.abc import Sequence
from urllib.parse import urlencode

from twilio.twiml.voice_response import VoiceResponse

from gateway.platform.texts import texts
from services.chassis.norway import parse_phone
from services.notify.contract.telephony import TWILIO_RETRIES, TWILIO_VOICE
from services.notify.contract.types.on_call import RING_SECONDS

PATH = "/hooks/twilio/voice/incoming"
ANSWER = "1"
SECONDS_TO_ANSWER = 8
LONGEST_RECORDING = 180
LONGEST_SILENCE = 15
"""Seconds of silence that end a recording. Twilio's default of 5 cuts off a caller who pauses."""
EMPTY = str(VoiceResponse())
"""Empty TwiML. In response to the whisper prompt, it connects the two parties."""


def dial(phones: Sequence[str], home: str, *, caller_id: str, step: int, **about: str) -> str:
    """Return TwiML that calls all `phones` at once, with a whisper prompt for the one answering.

    `about` (utility, call, caller) is the prompt's query string. `caller_id` must be a number of
    the account: a carrier may reject a forwarded call that shows the caller's own number, or none
    (Twilio error 13214).
    """
    response = VoiceResponse()
    after = urlencode({"utility": about["utility"], "step": step + 1})
    ringing = response.dial(
        timeout=RING_SECONDS,
        answer_on_bridge=True,
        caller_id=caller_id,
        action=f"{home}{PATH}?{after}",
        method="POST",
    )
    for phone in phones:
        ringing.number(phone, url=f"{home}{PATH}/screen?{urlencode(about)}")
    return str(response)


def whisper_prompt(home: str, **about: str) -> str:
    """Return the TwiML of the whisper prompt, played only to the person who answered."""
    action = f"{home}{PATH}/answered?{urlencode(about)}"
    response = VoiceResponse()
    gather = response.gather(num_digits=1, action=action, method="POST", timeout=SECONDS_TO_ANSWER)
    gather.say(texts().text("incoming.press", "nb"), **TWILIO_VOICE)
    response.hangup()
    return str(response)


def record(home: str, reference: str) -> str:
    """Return TwiML that records a message after an unanswered call.

    Without an `action`, Twilio would request this document again after the recording. It continues
    with the next verb only if the caller said nothing.
    """
    response = VoiceResponse()
    response.say(texts().text("incoming.say_it", "nb"), **TWILIO_VOICE)
    about = urlencode({"ref": reference})
    response.record(
        action=f"{home}{PATH}/thanks",
        method="POST",
        timeout=LONGEST_SILENCE,
        finish_on_key="#",
        max_length=LONGEST_RECORDING,
        play_beep=True,
        recording_status_callback=f"{home}{PATH}/recorded?{about}{TWILIO_RETRIES}",
    )
    response.redirect(f"{home}{PATH}/thanks", method="POST")
    return str(response)


def thank() -> str:
    """Return TwiML that thanks the caller for the message and hangs up."""
    response = VoiceResponse()
    response.say(texts().text("incoming.thanks", "nb"), **TWILIO_VOICE)
    response.hangup()
    return str(response)


def hang_up() -> str:
    """Return TwiML that ends the call."""
    response = VoiceResponse()
    response.hangup()
    return str(response)


def is_number(caller: str) -> bool:
    """Return whether the caller ID is a phone number, not a placeholder for a withheld one."""
    try:
        return bool(parse_phone(caller))
    except ValueError:
        return False
