"""Simulated Vonage webhooks: JSON bodies, signed with a JWT that contains the body's hash.

See https://developer.vonage.com/en/getting-started/concepts/webhooks. The rest of the sandbox uses
Twilio's parameter names; this module translates them to Vonage's.
"""

import hashlib
import json
from typing import Any

import jwt

from . import clock, ncco, twiml
from .callbacks import RETRY_DELAYS, Answer, Callbacks, Parameters, SignedRequest
from .message import Hook
from .metrics import Metrics

STATUS = {
    "sent": "submitted",
    "delivered": "delivered",
    "undelivered": "undeliverable",
    "failed": "rejected",
}
CALL_STATUS = {
    "initiated": "started",
    "in-progress": "answered",
    "no-answer": "unanswered",
    "canceled": "cancelled",
}


class VonageCallbacks(Callbacks):
    """Calls the portal's webhooks as Vonage does."""

    AGENT = "Vonage"

    def __init__(self, signature_secret: str, metrics: Metrics) -> None:
        super().__init__("", metrics)
        self._secret = signature_secret

    def write(self, hook: Hook, parameters: Parameters, token: str) -> SignedRequest:
        """Build a request whose signature covers the body but not the URL."""
        body = json.dumps(_webhook_body(parameters), ensure_ascii=False, separators=(",", ":"))
        claims = {
            "iss": "Vonage",
            "iat": int(clock.now().timestamp()),
            "jti": token,
            "payload_hash": hashlib.sha256(body.encode()).hexdigest(),
        }
        signed = jwt.encode(claims, jwt.Key.load(self._secret, "HS256"))
        headers = {"Authorization": f"Bearer {signed}", "Content-Type": "application/json"}
        return hook.url, body, headers

    def retries(self, hook: Hook, answer: Answer) -> int:
        """Retry a call's event twice, and a message's status until the response is 200."""
        if "/voice/" in hook.url:
            return 2 if answer.status >= 500 else 0
        return 0 if answer.status == 200 else len(RETRY_DELAYS)

    def read(self, text: str) -> tuple[twiml.Verb, ...]:
        """Parse the portal's response, which is an NCCO or empty."""
        return ncco.parse(text)


def _webhook_body(parameters: Parameters) -> dict[str, Any]:
    """Translate Twilio's callback parameters to a Vonage webhook body.

    https://developer.vonage.com/en/voice/voice-api/webhook-reference
    https://developer.vonage.com/en/messages/concepts/messages-status-callbacks
    """
    common = {
        "to": parameters["To"].lstrip("+"),
        "from": parameters["From"].lstrip("+"),
        "timestamp": clock.now().isoformat(),
    }
    if "MessageSid" in parameters:
        return {**common, "channel": "sms", **_about_text(parameters)}
    call = {"uuid": parameters["CallSid"], "conversation_uuid": f"CON-{parameters['CallSid']}"}
    if "Digits" in parameters:
        digits = parameters["Digits"]
        return {**common, **call, "dtmf": {"digits": digits, "timed_out": not digits}}
    if "CallbackSource" in parameters:
        status = parameters["CallStatus"]
        summary = {"duration": parameters["CallDuration"]} if status == "completed" else {}
        return {**common, **call, **summary, "status": CALL_STATUS.get(status, status)}
    return {**common, **call}


def _about_text(parameters: Parameters) -> dict[str, Any]:
    name = {"message_uuid": parameters["MessageSid"]}
    if "Body" in parameters:
        return {**name, "message_type": "text", "text": parameters["Body"]}
    fields: dict[str, Any] = {**name, "status": STATUS[parameters["MessageStatus"]]}
    if reference := parameters.get("ClientRef"):
        fields["client_ref"] = reference
    if code := parameters.get("ErrorCode"):
        fields["error"] = {"title": code, "detail": "Not delivered"}
    return fields
