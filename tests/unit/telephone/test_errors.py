"""Provider errors are classified as account faults, retryable failures or recipient faults."""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import pytest
from prometheus_client import REGISTRY
from pydantic import SecretStr
from twilio.base.exceptions import TwilioRestException
from twilio.rest.api.v2010.account.message import MessageList

from services.notify.delivery.providers.telephone import Provider, Telephone
from services.notify.delivery.rules.outcome import (
    Accepted,
    AccountFault,
    NotTaken,
    Outcome,
    Refused,
)
from tests.unit.sandbox.outside import PERSON
from tests.unit.telephone.site import Site

SWEDE = "+46701234567"
SID, TOKEN, FROM = "TWILIO_ACCOUNT_SID", "TWILIO_AUTH_TOKEN", "TWILIO_FROM"


def text_and_call(provider: Provider, to: str = PERSON) -> tuple[Outcome, Outcome]:
    return provider.text(to, "Hei", ""), provider.ring(to, "", "A-7K3M9Q", "", 0)


def alarm(provider: str, account: str, setting: str) -> float | None:
    labels = {"provider": provider, "account": account, "setting": setting}
    return REGISTRY.get_sample_value("telephone_account_fault", labels)


@pytest.mark.parametrize(
    ("account", "settings", "codes", "setting"),
    [
        ({}, {"twilio_auth_token": SecretStr("wrong")}, (20003, 20003), TOKEN),
        ({"status": "suspended"}, {}, (20005, 20005), SID),
        ({"type": "Trial"}, {}, (21608, 21219), SID),
        ({"no_sms_to": ["+47"], "no_calls_to": ["+47"]}, {}, (21408, 21215), SID),
        ({}, {"twilio_from": "+4759449999"}, (21606, 21210), FROM),
        ({"sms": False, "voice": False}, {}, (21606, 21210), FROM),
    ],
)
def test_twilio_rejects_our_account(
    site: Site,
    account: dict[str, Any],
    settings: dict[str, Any],
    codes: tuple[int, int],
    setting: str,
) -> None:
    site.accounts(**account)
    expected = tuple(AccountFault(f"twilio {code}", setting) for code in codes)
    assert text_and_call(site.twilio(**settings)) == expected


@pytest.mark.parametrize(
    ("account", "settings", "status"),
    [
        ({}, {"application_id": "another"}, "401"),
        ({}, {"private_key": "not a key"}, "key"),
        ({"vonage_balance": 0}, {}, "402"),
    ],
)
def test_vonage_rejects_our_account(
    site: Site, account: dict[str, Any], settings: dict[str, Any], status: str
) -> None:
    site.accounts(**account)
    expected = AccountFault(f"vonage {status}", "VONAGE")
    assert text_and_call(site.vonage(**settings)) == (expected, expected)


def test_vonage_rejects_our_sender(site: Site) -> None:
    outcome = site.vonage(number="+47 59 44 00 01").text(PERSON, "Hei", "")
    assert outcome == AccountFault("vonage 422", "VONAGE")


def test_a_country_without_permission_fails_only_its_own_messages(site: Site) -> None:
    site.accounts(no_sms_to=["+46"], no_calls_to=["+46"])
    twilio = site.twilio()
    assert text_and_call(twilio, SWEDE) == (Refused("twilio 21408"), Refused("twilio 21215"))
    assert isinstance(twilio.text(PERSON, "Hei", ""), Accepted)


def test_a_rate_limit_is_retried_after_the_time_that_the_provider_names(site: Site) -> None:
    site.sandbox.fault("all", "429")
    for outcome in (*text_and_call(site.twilio()), *text_and_call(site.vonage())):
        assert type(outcome) is NotTaken
        assert outcome.retry_after == 1


def test_the_second_provider_takes_over_and_the_alarm_names_the_setting(site: Site) -> None:
    site.accounts(no_calls_to=["+47"])
    outcome = Telephone([site.twilio(), site.vonage()]).ring(PERSON, "A-7K3M9Q")
    assert isinstance(outcome, Accepted)
    assert site.call(outcome.provider_id)["carrier"] == "vonage"
    assert alarm("twilio", "call", SID) == 1
    site.accounts()
    assert isinstance(Telephone([site.twilio()]).ring(PERSON, "A-7K3M9Q"), Accepted)
    assert not alarm("twilio", "call", SID)


def test_the_queue_is_paused_only_if_every_provider_rejects_our_account(site: Site) -> None:
    telephone = Telephone([site.twilio(twilio_auth_token=SecretStr("wrong")), site.vonage()])
    assert telephone.text("12", "Hei") == NotTaken("twilio 20003")
    site.accounts(vonage_balance=0)
    assert isinstance(telephone.text(PERSON, "Hei"), AccountFault)


def test_twilio_has_not_taken_a_message_that_it_answers_with_503(site, monkeypatch) -> None:
    monkeypatch.setattr(MessageList, "create", Mock(side_effect=TwilioRestException(503, "")))
    assert site.twilio().text(PERSON, "Hei", "") == NotTaken("twilio 503")
