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
"""In reply to the whisper prompt, it connects the two parties."""


def dial(phones: Sequence[str], home: str, *, caller_id: str, step: int, **about: str) -> str:
    """Ring `phones` at once. `about` (utility, call, caller) is the whisper prompt's query.

    `caller_id` must be a number of the account: a carrier may reject a forwarded call that shows
    the caller's own number, or none (Twilio error 13214).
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


def ask_to_answer(home: str, **about: str) -> str:
    """Whisper prompt, played only to the person who answered."""
    action = f"{home}{PATH}/answered?{urlencode(about)}"
    response = VoiceResponse()
    gather = response.gather(num_digits=1, action=action, method="POST", timeout=SECONDS_TO_ANSWER)
    gather.say(texts().text("incoming.press", "nb"), **TWILIO_VOICE)
    response.hangup()
    return str(response)


def record(home: str, reference: str) -> str:
    """Record a message from a caller whom nobody answered.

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
    """Thank the caller for the message and hang up."""
    response = VoiceResponse()
    response.say(texts().text("incoming.thanks", "nb"), **TWILIO_VOICE)
    response.hangup()
    return str(response)


def hang_up() -> str:
    """The call is over."""
    response = VoiceResponse()
    response.hangup()
    return str(response)


def is_number(caller: str) -> bool:
    """False for one who hides their number: the provider then says so in other words."""
    try:
        return bool(parse_phone(caller))
    except ValueError:
        return False
