"""Send SMS and calls through Vonage's Messages and Voice APIs.

https://developer.vonage.com/en/api/messages and https://developer.vonage.com/en/api/voice
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Any
from uuid import UUID, uuid4

import jwt
import requests

from services.chassis import clock, http_client
from services.notify.contract.call_addresses import call_address
from services.notify.contract.telephony import talk_actions
from services.notify.delivery.providers.unanswered import classify_exception, rate_limited
from services.notify.delivery.rules.outcome import (
    Accepted,
    AccountFault,
    Found,
    NeverSeen,
    NotTaken,
    Outcome,
    Refused,
    Unknown,
)
from services.notify.delivery.rules.telephone_errors import classify
from services.notify.delivery.rules.text_length import shortened
from services.notify.settings import VonageAccount

RING_SECONDS = 45
LONGEST_TEXT = 1000
TOKEN_SECONDS = 60


class Vonage:
    """A client for one Vonage application, with a timeout on every request."""

    name = "vonage"

    def __init__(self, account: VonageAccount, public_url: str, *, timeout: float) -> None:
        self._account = account
        self._home = public_url.rstrip("/")
        self._timeout = timeout

    def text(self, to: str, body: str, delivery_id: str, valid_for: int | None = None) -> Outcome:
        """Send an SMS, shortened to Vonage's limit. Its callbacks repeat `client_ref`."""
        del valid_for  # Vonage rejects what exceeds its rate instead of queueing it
        message = {
            "channel": "sms",
            "message_type": "text",
            "to": to.lstrip("+"),
            "from": self._account.number.lstrip("+"),
            "text": shortened(body, LONGEST_TEXT),
            "webhook_url": f"{self._home}/hooks/vonage/status",
            "webhook_version": "v1",
        }
        about = {"client_ref": delivery_id} if delivery_id else {}
        return self._post("/v1/messages", {**message, **about}, "message_uuid", to)

    def ring(self, to: str, words: str, reference: str, delivery_id: str, more: int) -> Outcome:
        """Call a person about an incident: speak `words`, then continue with the gateway's
        webhook.
        """
        go_on = {
            "action": "notify",
            "payload": {"to": to},
            "eventUrl": [self._address("announce", ref=reference, more=more)],
            "eventMethod": "POST",
        }
        call = {
            "to": [{"type": "phone", "number": to.lstrip("+")}],
            "from": {"type": "phone", "number": self._account.number.lstrip("+")},
            "ncco": [*talk_actions(words), go_on],
            "event_url": [self._address("event", delivery=delivery_id)],
            "event_method": "POST",
            "ringing_timer": RING_SECONDS,
        }
        return self._post("/v1/calls", call, "uuid", to)

    def status_of(self, provider_id: str) -> Found:
        """Treat any Vonage id as submitted: Vonage has no status query and reports by callback."""
        try:
            return Accepted(str(UUID(provider_id)), "submitted")
        except ValueError:
            return NeverSeen()

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """Return `NeverSeen`: Vonage would have identified an accepted SMS by callback within
        seconds.
        """
        del to, body, known
        return NeverSeen()

    def end_ringing(self, provider_id: str) -> Found:
        """Hang up a call.

        This also ends a call in progress, so use it only for unanswered calls.
        """
        try:
            call = UUID(provider_id)
        except ValueError:
            return NeverSeen()
        answer = self._request("PUT", f"/v1/calls/{call}", {"action": "hangup"})
        if isinstance(answer, requests.Response):
            return (
                Accepted(provider_id, "cancelled") if answer.ok else Unknown(_problem_text(answer))
            )
        return NeverSeen() if isinstance(answer, Refused) else Unknown(answer.problem)

    def check_credentials(self) -> NotTaken | Refused | Unknown | None:
        """List one call, which sends nothing. Return the error, if any."""
        answer = self._request("GET", "/v1/calls?page_size=1", None)
        if not isinstance(answer, requests.Response):
            return answer
        return None if answer.ok else Unknown(_problem_text(answer))

    def _address(self, step: str, **about: object) -> str:
        secret = self._account.signature_secret.get_secret_value()
        return call_address(self._home, step, secret, **about)

    def _post(self, path: str, body: dict[str, Any], name: str, to: str) -> Outcome:
        answer = self._request("POST", path, body, to)
        if not isinstance(answer, requests.Response):
            return answer
        try:
            return Accepted(str(answer.json()[name]))
        except ValueError, KeyError, TypeError:
            return Unknown(_problem_text(answer))

    def _request(
        self, method: str, path: str, body: dict[str, Any] | None, to: str = ""
    ) -> requests.Response | NotTaken | Refused | Unknown:
        """Return the response, or the outcome if the request was rejected or not answered."""
        try:
            token = self._token()
        except jwt.PyJWTError, ValueError, TypeError, AttributeError:
            return AccountFault("vonage key", "VONAGE")
        try:
            answer = http_client.request(
                method,
                self._account.url.rstrip("/") + path,
                json=body,
                headers={"Authorization": f"Bearer {token}"},
                timeout=self._timeout,
            )
        except requests.RequestException as problem:
            return classify_exception(problem)
        is_rejected = 400 <= answer.status_code < 500 or answer.status_code == 503
        return _outcome_of(answer, to) if is_rejected else answer

    def _token(self) -> str:
        """Return an RS256 JWT that authenticates the application for one minute."""
        now = int(clock.now().timestamp())
        claims = {
            "application_id": self._account.application_id,
            "iat": now,
            "exp": now + TOKEN_SECONDS,
            "jti": str(uuid4()),
        }
        key = jwt.Key.load(self._account.private_key.get_secret_value(), "RS256")
        return jwt.encode(claims, key)


def _outcome_of(answer: requests.Response, to: str) -> NotTaken | Refused:
    problem = _problem_text(answer)
    if answer.status_code in {401, 402, 403}:
        return AccountFault(problem, "VONAGE")
    if answer.status_code in {429, 503}:
        return rate_limited(problem, answer.headers)
    return classify(_error_code(answer), to, problem) or Refused(problem)


def _error_code(answer: requests.Response) -> str:
    """Return the error code, which is the URL fragment of the problem's `type`."""
    try:
        return str(answer.json()["type"]).rpartition("#")[2]
    except ValueError, KeyError, TypeError:
        return ""


def _problem_text(answer: requests.Response) -> str:
    return f"vonage {answer.status_code}"
