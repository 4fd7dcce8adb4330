"""Send SMS through Sveve: https://sveve.no/apidok/send

Sveve reports errors in the body of a 200 response: `fatalError` for the whole request, and `errors`
for single recipients.
"""

from __future__ import annotations

from collections.abc import Collection

import requests

from services.chassis import http_client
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
from services.notify.delivery.rules.text_length import shortened
from services.notify.settings import SveveAccount

LONGEST_TEXT = 1071
WITHOUT_REPLY = {
    "Svar 1 for å": "Bruk lenka for å",
    "Reply 1 to": "Use the link to",
    " Svar 1 når du har sett dette.": "",
    " Reply 1 when you see this.": "",
    ", eller svar 1": "",
    ", or reply 1": "",
}
"""Replacements in the duty centre's SMS. Sveve sends from a name, to which nobody can reply."""


class Sveve:
    """A client for one Sveve account, with a timeout on every request."""

    name = "sveve"

    def __init__(self, account: SveveAccount, *, timeout: float) -> None:
        self._account = account
        self._timeout = timeout

    def text(self, to: str, body: str, delivery_id: str, valid_for: int | None = None) -> Outcome:
        """Send an SMS, shortened to Sveve's limit. Its delivery report repeats `ref`."""
        del valid_for  # Sveve has no such parameter
        number = to.removeprefix("+47").replace("+", "00")
        for asking, instead in WITHOUT_REPLY.items():
            body = body.replace(asking, instead)
        return self._send(to=number, msg=shortened(body, LONGEST_TEXT), ref=delivery_id)

    def status_of(self, provider_id: str) -> Found:
        """Treat any Sveve id as submitted: the result comes only as a delivery report."""
        return Accepted(provider_id, "submitted") if provider_id.isdecimal() else NeverSeen()

    def find(self, to: str, body: str, known: Collection[str]) -> Found:
        """Return `NeverSeen`: a delivery report would have identified an SMS that arrived."""
        del to, body, known
        return NeverSeen()

    def check_credentials(self) -> NotTaken | Unknown | None:
        """Make a request in test mode, which sends nothing. Return the error, if any."""
        outcome = self._send(to="40000000", msg="Test", test=True)
        return outcome if isinstance(outcome, NotTaken | Unknown) else None

    def _send(self, **message: str | bool) -> Outcome:
        account = self._account
        login = {"user": account.user, "passwd": account.password.get_secret_value()}
        fields = {**login, "from": account.sender, "f": "json", **message}
        try:
            answer = http_client.request(
                "POST",
                f"{account.url.rstrip('/')}/SMS/SendMessage",
                json={name: value for name, value in fields.items() if value},
                timeout=self._timeout,
            )
        except requests.RequestException as problem:
            return classify_exception(problem)
        return _outcome_of(answer)


def _outcome_of(answer: requests.Response) -> Outcome:
    problem = f"sveve {answer.status_code}"
    if answer.status_code in {429, 503}:
        return rate_limited(problem, answer.headers)
    if 400 <= answer.status_code < 500:
        return AccountFault(problem, "SVEVE")
    try:
        result = answer.json()["response"]
        if fatal := result.get("fatalError"):
            return AccountFault(f"sveve {fatal}"[:80], "SVEVE")
        if result["msgOkCount"]:
            return Accepted(str((result.get("ids") or [""])[0]))
        return Refused(f"sveve {result['errors'][0]['message']}"[:80])
    except ValueError, LookupError, TypeError, AttributeError:
        return Unknown(problem)
