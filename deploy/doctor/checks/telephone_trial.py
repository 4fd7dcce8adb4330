"""A real SMS and a real call through each provider, for `--test-phone`."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import requests
from twilio.base.exceptions import TwilioException

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from services.chassis import clock
from services.notify.contract.references import TEST
from services.notify.delivery.providers.telephone import SmsProvider, open_providers, open_sms_only
from services.notify.delivery.providers.twilio import open_client
from services.notify.delivery.rules.callback import state_for_status
from services.notify.delivery.rules.outcome import Accepted, AccountFault, Outcome
from services.notify.delivery.rules.telephone_errors import classify
from services.notify.settings import twilio_settings

TEXT = "Prøve av varslingen fra Entreprenørportalen via {provider}."
WAIT_SECONDS = 50
"""How long to wait for Twilio's final status. A call rings for 45 seconds."""


def check_sms(phone: str) -> Iterator[Problem]:
    """Send a test SMS through each provider, and check that Twilio reports it as delivered."""
    providers = open_providers(timeout=TIMEOUT_SECONDS)
    every = [*providers, *open_sms_only(TIMEOUT_SECONDS)]
    return _try_each(every, phone, lambda by, text: by.text(phone, text, ""), "messages")


def check_call(phone: str) -> Iterator[Problem]:
    """Place a test call through each provider, and check that Twilio reports it as answered."""
    providers = open_providers(timeout=TIMEOUT_SECONDS)
    return _try_each(providers, phone, lambda by, text: by.ring(phone, text, TEST, "", 0), "calls")


def _try_each[P: SmsProvider](
    providers: Sequence[P], phone: str, send: Callable[[P, str], Outcome], resource: str
) -> Iterator[Problem]:
    if not providers:
        yield Problem("no_provider", level="skipped")
    for provider in providers:
        name = provider.name.capitalize()
        outcome = send(provider, TEXT.format(provider=name))
        if not isinstance(outcome, Accepted):
            yield _failure(name, outcome.problem, outcome)
        elif provider.name == "twilio":
            client = open_client(twilio_settings(), timeout=TIMEOUT_SECONDS)
            yield _final_status(getattr(client, resource)(outcome.provider_id), phone)
        else:  # the others report the result only to the webhook
            yield Problem("accepted", {"provider": name}, "ok")


def _final_status(resource: Any, phone: str) -> Problem:
    deadline = clock.monotonic() + WAIT_SECONDS
    while clock.monotonic() < deadline:
        try:
            found = resource.fetch()
        except requests.RequestException, TwilioException:
            break
        if state_for_status(found.status) == "delivered":
            return Problem("arrived", {"provider": "Twilio"}, "ok")
        if state_for_status(found.status) == "failed":
            code = str(getattr(found, "error_code", None) or found.status)
            return _failure("Twilio", code, classify(code, phone, code))
        time.sleep(0.5)
    return Problem("unconfirmed", {"provider": "Twilio"}, "warning")


def _failure(provider: str, error: str, outcome: Outcome | None) -> Problem:
    values = {"provider": provider, "error": error}
    if isinstance(outcome, AccountFault):
        return Problem("account", {**values, "setting": outcome.setting})
    return Problem("failed", values)
