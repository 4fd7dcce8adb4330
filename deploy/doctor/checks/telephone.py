"""Checks of the telephone providers' accounts, and of the Twilio numbers' webhooks."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import parse_qs, urlsplit

import requests
from twilio.base.exceptions import TwilioException, TwilioRestException
from twilio.rest import Client

from deploy.doctor.check import TIMEOUT_SECONDS, Problem
from services.notify.contract.telephony import TWILIO_RETRIES, fallback_name
from services.notify.delivery.providers.sveve import Sveve
from services.notify.delivery.providers.twilio import open_client
from services.notify.delivery.providers.vonage import Vonage
from services.notify.delivery.rules.outcome import AccountFault
from services.notify.settings import addresses, sveve_account, twilio_settings, vonage_account

INCOMING = "/hooks/twilio/voice/incoming"
NUMBER = re.compile(r"\+?[1-9]\d{8,14}")
"""A phone number with country code. The plus is optional, as Vonage's dashboard omits it."""
LOW_BALANCE = 10.0
"""The balance below which doctor warns, in the account's currency."""


def check_twilio() -> Iterator[Problem]:
    """Check the Twilio account's status, balance, permission to call Norway and webhooks."""
    if not twilio_settings().twilio_account_sid:
        yield Problem("not_configured", level="skipped")
        return
    client = open_client(twilio_settings(), timeout=TIMEOUT_SECONDS)
    try:
        yield from _check_account(client)
        yield from _check_numbers(client.incoming_phone_numbers.list())
    except TwilioRestException as error:
        code = "rejected" if error.status in {401, 403, 404} else "no_answer"
        yield Problem(code, {"error": str(error.code or error.status)})
    except (requests.RequestException, TwilioException) as error:
        yield Problem("no_answer", {"error": type(error).__name__})


def _check_account(client: Client) -> Iterator[Problem]:
    account = client.api.v2010.accounts(client.account_sid).fetch()
    if account.status != "active":
        yield Problem("inactive", {"status": account.status})
    if account.type == "Trial":
        yield Problem("trial")
    if not client.voice.v1.dialing_permissions.countries("NO").fetch().low_risk_numbers_enabled:
        yield Problem("no_calls_to_norway")
    if account.owner_account_sid in {None, account.sid}:  # a subaccount has no balance of its own
        credit = client.balance.fetch()
        if float(credit.balance) < LOW_BALANCE:
            yield Problem("low_balance", {"sum": f"{credit.balance} {credit.currency}"}, "warning")


def _check_numbers(numbers: list[Any]) -> Iterator[Problem]:
    sender = twilio_settings().twilio_from
    own = next((each for each in numbers if each.phone_number == sender), None)
    if own is None:
        yield Problem("not_our_number", {"number": sender})
    else:
        for capability in ("voice", "sms"):
            if not own.capabilities.get(capability):
                yield Problem(f"no_{capability}", {"number": sender})
        if own.sms_application_sid:
            yield Problem("overridden", {"number": sender})
        url = f"{_home()}/hooks/twilio/sms"
        yield from _check_webhook(own, "A message comes in", own.sms_url, own.sms_method, url)
    duty_numbers = [each for each in numbers if _is_duty_number(each, sender)]
    if not duty_numbers:
        yield Problem("no_duty_number", {"url": f"{_home()}{INCOMING}?utility="}, "warning")
    for number in duty_numbers:
        yield from _check_duty_number(number)


def _is_duty_number(number: Any, sender: str) -> bool:
    """Return whether a number is this site's duty number rather than another installation's."""
    url = number.voice_url or ""
    return INCOMING in url and (number.phone_number == sender or url.startswith(f"{_home()}/"))


def _check_duty_number(number: Any) -> Iterator[Problem]:
    if number.voice_application_sid or number.trunk_sid:
        yield Problem("overridden", {"number": number.phone_number})
    utility = parse_qs(urlsplit(number.voice_url).query).get("utility", ["UTILITY"])[0]
    url = f"{_home()}{INCOMING}?utility={utility}"
    yield from _check_webhook(number, "A call comes in", number.voice_url, number.voice_method, url)
    url = f"{_home()}{INCOMING}/ended?utility={utility}{TWILIO_RETRIES}"
    yield from _check_webhook(
        number, "Call status changes", number.status_callback, number.status_callback_method, url
    )
    yield from _check_fallback(number, utility)


def _check_webhook(
    number: Any, field: str, url: str | None, method: str | None, expected: str
) -> Iterator[Problem]:
    values = {"number": number.phone_number, "field": field, "url": expected}
    address, _, overrides = (url or "").partition("#")
    if address != expected.partition("#")[0] or method != "POST":
        yield Problem("wrong_webhook", values)
    elif "#" in expected and not ("5xx" in overrides or "rp=all" in overrides):
        yield Problem("no_retries", values, "warning")


def _check_fallback(number: Any, utility: str) -> Iterator[Problem]:
    """Check a number's fallback URL, without revealing the secret file name."""
    name = fallback_name(twilio_settings().twilio_auth_token.get_secret_value(), utility)
    url = (number.voice_fallback_url or "").partition("#")[0]
    values = {"number": number.phone_number, "url": f"{_home()}/fallback/", "utility": utility}
    if not url.endswith(f"/{name}") or number.voice_fallback_method != "GET":
        yield Problem("wrong_fallback", values)
    elif url != values["url"] + name:
        yield Problem("copied_fallback", values, "warning")


def _home() -> str:
    return addresses().public_url.rstrip("/")


def check_vonage() -> Iterator[Problem]:
    """Check that Vonage accepts the application's key, which cannot read account details."""
    account = vonage_account()
    if account is None:
        yield Problem("not_configured", level="skipped")
        return
    if not account.signature_secret.get_secret_value():
        yield Problem("no_signature_secret")
    if not NUMBER.fullmatch(account.number):
        yield Problem("bad_number", {"number": account.number})
    error = Vonage(account, _home(), timeout=TIMEOUT_SECONDS).check_credentials()
    if error is not None:
        code = "rejected" if isinstance(error, AccountFault) else "no_answer"
        yield Problem(code, {"error": error.problem})


def check_sveve() -> Iterator[Problem]:
    """Check that Sveve accepts the login, without sending anything."""
    account = sveve_account()
    if account is None:
        yield Problem("not_configured", level="skipped")
        return
    if not account.report_secret.get_secret_value():
        yield Problem("no_report_secret")
    error = Sveve(account, timeout=TIMEOUT_SECONDS).check_credentials()
    if error is not None:
        code = "rejected" if isinstance(error, AccountFault) else "no_answer"
        yield Problem(code, {"error": error.problem})
