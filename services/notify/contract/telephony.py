"""Provider conventions that notify, the lifeline and the gateway's webhooks share."""

from __future__ import annotations

import hashlib
import hmac
import textwrap
from typing import Any

LANGUAGE = "nb-NO"
TWILIO_VOICE = {"language": LANGUAGE, "voice": "Polly.Liv"}
"""Attributes of every `<Say>`. Twilio's default voice has no Norwegian."""
TWILIO_RETRIES = "#rc=3&rp=ct,rt,5xx"
"""URL fragment that makes Twilio retry a webhook after a timeout or a 5xx.

By default it retries once, and only a failed connection. The fragment is neither sent nor signed:
https://www.twilio.com/docs/usage/webhooks/webhooks-connection-overrides
"""
LONGEST_TALK = 1500
"""The maximum number of characters in one `talk` action, from Vonage's NCCO reference."""


def talk_actions(text: str) -> list[dict[str, Any]]:
    """Return the Vonage actions that read `text`, split between words; none if it is empty."""
    parts = textwrap.wrap(text, LONGEST_TALK, break_on_hyphens=False)
    return [{"action": "talk", "text": part, "language": LANGUAGE} for part in parts]


def fallback_name(auth_token: str, utility: str) -> str:
    """Return the secret file name of the static TwiML that Twilio uses when the gateway is down."""
    proof = hmac.new(auth_token.encode(), f"fallback\0{utility}".encode(), hashlib.sha256)
    return f"{utility}-{proof.hexdigest()[:32]}.xml"


def is_blocked_by_recipient(problem: str) -> bool:
    """Return whether a delivery failed because the phone has sent `STOP` to our Twilio number.

    https://www.twilio.com/docs/api/errors/21610, in the API's response or a status callback.
    """
    return problem in ("twilio 21610", "provider 21610")
