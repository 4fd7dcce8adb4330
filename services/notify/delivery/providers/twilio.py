"""Send SMS and calls through Twilio, and map its responses to outcomes."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any
from urllib.parse import urlencode

import requests
from twilio.base.exceptions import TwilioException, TwilioRestException
from twilio.http.http_client import TwilioHttpClient
from twilio.rest import Client
from twilio.twiml.voice_response import VoiceResponse

from services.notify.contract.telephony import TWILIO_RETRIES, TWILIO_VOICE
from services.notify.delivery.providers.unanswered import classify_exception, rate_limited
from services.notify.delivery.rules.outcome import (
    Accepted,
    AccountFault,
    Found,
    NeverSeen,
    NotTaken,
    Outcome,
)
from services.notify.delivery.rules.outcome import Unknown as Lost
from services.notify.delivery.rules.telephone_errors import classify
from services.notify.delivery.rules.text_length import shortened
from services.notify.settings import TwilioSettings

RING_SECONDS = 45
LONGEST_TEXT = 1600
CALL_SID_PREFIX = "CA"
"""The prefix of Twilio's call SIDs."""
CALL_EVENTS = ["initiated", "ringing", "answered", "completed"]
LONGEST_VALIDITY = 36_000
"""Seconds that an SMS may wait in Twilio's queue; its default and its maximum."""


class RateLimited(TwilioException):  # type: ignore[misc]  # the package has no types
    """An HTTP 429 from Twilio. The library's own exception lacks the response's headers."""

    def __init__(self, headers: Mapping[str, str]) -> None:
        super().__init__()
        self.outcome = rate_limited("twilio 20429", headers)


class _HttpClient(TwilioHttpClient):  # type: ignore[misc]  # the package has no types
    def request(self, *arguments: Any, **options: Any) -> Any:
        response = super().request(*arguments, **options)
        if response.status_code == 429:
            raise RateLimited(response.headers or {})
        return response


def open_client(settings: TwilioSettings, *, timeout: float) -> Client:
    """Return a Twilio REST client, pointed at a mock server if the settings name one."""
    client = Client(
        settings.twilio_account_sid,
        settings.twilio_auth_token.get_secret_value(),
        http_client=_HttpClient(pool_connections=False, timeout=timeout),
    )
    if settings.twilio_base_url:
        client.api.base_url = client.voice.base_url = settings.twilio_base_url.rstrip("/")
    return client


class Twilio:
    """Twilio's REST API with a time limit on every request.

    Each request has its own connection. If the server closed an idle one during a request, the
    outcome would be unknown, and a one-time code is not sent again.
    """

    name = "twilio"

    def __init__(self, settings: TwilioSettings, public_url: str, *, timeout: float) -> None:
        self._from = settings.twilio_from
        self._public_url = public_url.rstrip("/")
        self._client = open_client(settings, timeout=timeout)

    def text(self, to: str, body: str, delivery_id: str, valid_for: int | None = None) -> Outcome:
        """Send an SMS, shortened to Twilio's limit."""
        return _attempt(
            to,
            lambda: self._client.messages.create(
                to=to,
                from_=self._from,
                body=shortened(body, LONGEST_TEXT),
                status_callback=self._callback(delivery_id),
                validity_period=min(valid_for or LONGEST_VALIDITY, LONGEST_VALIDITY),
            ),
        )

    def ring(self, to: str, words: str, reference: str, delivery_id: str, more: int) -> Outcome:
        """Call a person about an incident: speak `words`, then redirect to the gateway's
        webhook.
        """
        about = urlencode({"ref": reference, **({"more": more} if more else {})})
        url = f"{self._public_url}/hooks/twilio/voice/announce?{about}"
        content = VoiceResponse()
        if words:
            content.say(words, **TWILIO_VOICE)
        content.redirect(url, method="POST")
        return _attempt(
            to,
            lambda: self._client.calls.create(
                to=to,
                from_=self._from,
                twiml=str(content),
                timeout=RING_SECONDS,
                status_callback=self._callback(delivery_id),
                status_callback_event=CALL_EVENTS,
            ),
        )

    def status_of(self, provider_id: str) -> Found:
        """Look up the status of an SMS by its SID."""
        return _look_up(lambda: [self._client.messages(provider_id).fetch()], lambda _: True)

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """Search recent SMS to this number for one with this body and a SID that is not in
        `known`.
        """

        def is_it(message: Any) -> bool:
            return bool(message.body == shortened(body, LONGEST_TEXT) and message.sid not in known)

        return _look_up(lambda: self._client.messages.list(to=to, limit=50), is_it)

    def end_ringing(self, provider_id: str) -> Found:
        """Cancel a queued or ringing call. A call in progress is not affected."""
        if not provider_id.startswith(CALL_SID_PREFIX):
            return NeverSeen()
        return _look_up(
            lambda: [self._client.calls(provider_id).update(status="canceled")], lambda _: True
        )

    def _callback(self, delivery_id: str) -> str:
        about = f"?{urlencode({'delivery': delivery_id})}" if delivery_id else ""
        return f"{self._public_url}/hooks/twilio/status{about}{TWILIO_RETRIES}"


def _attempt(to: str, request: Callable[[], Any]) -> Outcome:
    try:
        answer = request()
    except RateLimited as limited:
        return limited.outcome
    except TwilioRestException as error:
        return _outcome_of(error, to)
    except (requests.RequestException, TwilioException) as problem:
        return classify_exception(problem)
    return Accepted(str(answer.sid), str(answer.status))


def _outcome_of(error: TwilioRestException, to: str) -> Outcome:
    """Classify a Twilio error.

    An unlisted one is retried, as nothing shows the recipient is at fault.
    """
    problem = f"twilio {error.code or error.status}"
    if listed := classify(str(error.code), to, problem):
        return listed
    if error.status in {401, 403}:
        return AccountFault(problem, "TWILIO_AUTH_TOKEN")
    return Lost(problem) if error.status >= 500 and error.status != 503 else NotTaken(problem)


def _look_up(request: Callable[[], list[Any]], is_it: Callable[[Any], bool]) -> Found:
    try:
        found = [message for message in request() if is_it(message)]
    except TwilioRestException as no:
        return NeverSeen() if no.status == 404 else Lost(f"twilio {no.code or no.status}")
    except requests.RequestException, TwilioException:
        return Lost("answer lost")
    return Accepted(str(found[0].sid), str(found[0].status)) if found else NeverSeen()
