"""The `doctor` command reports each configuration mistake at Twilio and Vonage."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import asdict
from typing import Any

import pytest

from services.notify.contract.telephony import fallback_name
from tests.unit.doctor.support import doctor
from tests.unit.sandbox.outside import ACCOUNT, PERSON, PORTAL_NUMBER, TOKEN, Sandbox, until
from tests.unit.telephone.site import vonage_application

HOME = "http://localhost:9"
INCOMING = f"{HOME}/hooks/twilio/voice/incoming"
FALLBACK = fallback_name(TOKEN, "fjordby")


@pytest.fixture(scope="module")
def running() -> Iterator[Sandbox]:
    sandbox = Sandbox(portal_url=HOME, vonage=vonage_application())
    yield sandbox
    sandbox.close()


@pytest.fixture
def sandbox(running: Sandbox) -> Sandbox:
    running.fault("all", "none")
    running.http.delete("/api/messages")
    plant(running)
    return running


def plant(sandbox: Sandbox, **accounts: Any) -> None:
    sandbox.http.put("/api/accounts", json=accounts).raise_for_status()


def environment(sandbox: Sandbox, **vonage: str) -> dict[str, str]:
    return {
        "PUBLIC_URL": HOME,
        "TWILIO_BASE_URL": sandbox.url,
        "TWILIO_ACCOUNT_SID": ACCOUNT,
        "TWILIO_AUTH_TOKEN": TOKEN,
        "TWILIO_FROM": PORTAL_NUMBER,
        "VONAGE": json.dumps(asdict(vonage_application()) | {"url": sandbox.url} | vonage),
    }


@pytest.mark.parametrize("check", ["twilio", "vonage"])
def test_a_correct_set_up_passes_and_sends_nothing(sandbox: Sandbox, check: str) -> None:
    assert doctor(check, environment(sandbox)) == ("ok", "")
    assert sandbox.messages() == []


@pytest.mark.parametrize(
    ("changed", "named"),
    [
        (
            {"TWILIO_AUTH_TOKEN": "a-wrong-token"},
            "Correct TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN",
        ),
        ({"TWILIO_FROM": "+4759449999"}, "no number +4759449999"),
        ({"TWILIO_BASE_URL": "http://127.0.0.1:9"}, "firewall"),
        (
            {"PUBLIC_URL": "https://ny.example"},
            "to https://ny.example/hooks/twilio/voice/incoming?",
        ),
    ],
)
def test_a_wrong_setting(sandbox: Sandbox, changed: dict[str, str], named: str) -> None:
    state, advice = doctor("twilio", environment(sandbox) | changed)
    assert (state, named in advice) == ("failed", True), advice
    assert "a-wrong-token" not in advice


@pytest.mark.parametrize(
    ("accounts", "expected", "named"),
    [
        (
            {"status": "suspended", "type": "Trial", "no_calls_to": ["+47"]},
            "failed",
            ["is suspended", "is a trial", "may not call Norway"],
        ),
        ({"voice": False, "sms": False}, "failed", ["cannot make calls", "cannot send SMS"]),
        (
            {
                "number": {
                    "voice_method": "GET",
                    "sms_url": None,
                    "status_callback": f"{INCOMING}/ended?utility=vestvik",
                    "voice_fallback_method": "POST",
                    "trunk_sid": "TK1",
                }
            },
            "failed",
            ["A call comes", "A message comes", "Call status", "Primary handler", "SIP trunk"],
        ),
        (
            {
                "number": {
                    "voice_fallback_url": f"{HOME}/fallback/{fallback_name('old', 'fjordby')}"
                }
            },
            "failed",
            ["The name changes with TWILIO_AUTH_TOKEN"],
        ),
        (
            {
                "balance": 2.5,
                "number": {
                    "status_callback": f"{INCOMING}/ended?utility=fjordby",
                    "voice_fallback_url": f"https://kopi.example/{FALLBACK}",
                },
            },
            "warning",
            ["2.5 USD", "#rc=3&rp=ct,rt,5xx", "copy of the whole folder"],
        ),
        ({"number": {"voice_url": None}}, "warning", ["No Twilio number connects callers"]),
    ],
)
def test_a_wrong_set_up_at_twilio(
    sandbox: Sandbox, accounts: dict[str, Any], expected: str, named: list[str]
) -> None:
    plant(sandbox, **accounts)
    state, advice = doctor("twilio", environment(sandbox))
    assert (state, [each for each in named if each not in advice]) == (expected, []), advice
    assert FALLBACK not in advice


def test_a_wrong_set_up_at_vonage(sandbox: Sandbox) -> None:
    wrong = environment(sandbox, application_id="another", signature_secret="", number="59 44")
    state, advice = doctor("vonage", wrong)
    assert state == "failed"
    for named in ("application_id and private_key", "signature_secret", "Correct number"):
        assert named in advice


def test_vonage_is_optional(sandbox: Sandbox) -> None:
    assert doctor("vonage", environment(sandbox) | {"VONAGE": "{}"})[0] == "skipped"


@pytest.mark.parametrize("kind", ["sms", "call"])
def test_the_test_phone_is_reached_through_both_providers(sandbox: Sandbox, kind: str) -> None:
    state, advice = doctor(f"test_{kind}", environment(sandbox), PERSON)
    assert state == "ok", advice
    until(lambda: all("Prøve av varslingen" in each["body"] for each in sandbox.messages(PERSON)))
    received = [(each["kind"], each["carrier"]) for each in sandbox.messages(PERSON)]
    assert received == [(kind, "vonage"), (kind, "twilio")]


def test_an_sms_that_fails_after_acceptance_names_the_setting(sandbox: Sandbox) -> None:
    sandbox.fault("sms", "failed", code=21408)
    plant(sandbox, vonage_balance=0)
    state, advice = doctor("test_sms", environment(sandbox), PERSON)
    assert state == "failed"
    assert "(21408). Check TWILIO_ACCOUNT_SID" in advice
    assert "(vonage 402). Check VONAGE" in advice


def test_a_test_call_that_is_not_answered_fails(sandbox: Sandbox) -> None:
    sandbox.fault("call", "busy")
    state, advice = doctor("test_call", environment(sandbox), PERSON)
    assert (state, "not answered (busy)" in advice) == ("failed", True)
