"""The limits on codes and links apply to the confirmations of residents' subscriptions."""

from __future__ import annotations

from typing import Any

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.contract.operations.send_limits import ClaimResidentMessage
from services.identity.settings import identity_settings
from services.identity.store import sends
from tests.storage.identity.driver import Driver


def claim(number: int, **own: Any) -> ClaimResidentMessage:
    """Build a claim with its own mobile number and client address."""
    facts = {"mobile": f"999000{number:02}", "client_address": f"192.0.2.{number}"}
    return ClaimResidentMessage(**{**facts, **own})


def test_one_recipient_gets_three_in_ten_minutes(driver: Driver) -> None:
    for to in ({"mobile": "99900099"}, {"mobile": None, "email": "ola@hage.example"}):
        for number in range(3):
            driver.request(claim(number, **to))
        assert driver.refused(claim(3, **to)).code == "TooManySends"


def test_one_client_causes_twenty_in_an_hour(driver: Driver) -> None:
    for number in range(20):
        driver.request(claim(number, client_address="192.0.2.200"))
    assert driver.refused(claim(20, client_address="192.0.2.200")).code == "TooManySends"


def test_daily_budget_is_separate_from_that_of_registrations(driver: Driver) -> None:
    driver.monkeypatch.setenv("SENDS_DAY_BEFORE_PASSWORD", "1")
    identity_settings.cache_clear()
    driver.request(claim(1))
    assert driver.refused(claim(2)).code == "TooManySends"
    with begin(Actor()) as work:
        sends.claim_sms(work, "+4799900002", "stranger")
