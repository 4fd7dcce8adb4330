"""Passkeys from the kinds of authenticator that people have (WebAuthn Level 3, 7.1 and 7.2)."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import Actor
from services.identity.contract.errors import PasskeyRefused
from services.identity.contract.operations.factors import AddPasskey, BeginPasskey
from services.identity.people.rules.lifetimes import PASSKEY_CHALLENGE
from services.identity.settings import identity_settings
from tests.storage.identity.driver import Driver
from tests.storage.identity.login.test_passkeys import begin_challenge, by_passkey
from tests.support import seeded
from tests.support.authenticator import (
    EDDSA,
    PRESENT,
    RS256,
    SYNCED,
    VERIFIED,
    Authenticator,
    base64url,
)

KINDS: dict[str, dict[str, Any]] = {
    "synced, counter always zero": {"step": 0, "flags": PRESENT | VERIFIED | SYNCED},
    "RS256, as Windows Hello": {"algorithm": RS256},
    "security key without a PIN": {"algorithm": EDDSA, "flags": PRESENT, "counter": 2**31},
}


def add(driver: Driver, actor: Actor, **kind: Any) -> Authenticator:
    made = Authenticator(origin=identity_settings().public_url, rp_id="localhost", **kind)
    options = driver.request(BeginPasskey(), actor).public_key
    assert made.algorithm in [each["alg"] for each in options["pubKeyCredParams"]]
    driver.request(AddPasskey(name="Nøkkel", credential=made.make(options)), actor)
    return made


@pytest.mark.parametrize("kind", KINDS)
def test_authenticator_logs_in_repeatedly(driver: Driver, nora: Actor, kind: str) -> None:
    made = add(driver, nora, **KINDS[kind])
    for _ in range(2):
        attempt, options = begin_challenge(driver)
        assert driver.request(by_passkey(attempt, made.sign(options))).secret


def test_its_transports_are_returned_to_the_browser(driver: Driver, nora: Actor) -> None:
    add(driver, nora, transports=("hybrid", "internal", "not-yet-invented"))
    [allowed] = begin_challenge(driver)[1]["allowCredentials"]
    assert allowed["transports"] == ["hybrid", "internal"]


def test_the_browser_waits_as_long_as_the_challenge_is_valid(driver: Driver, nora: Actor) -> None:
    """Scanning a QR code with a phone can take longer than the library's default minute."""
    add(driver, nora)
    for options in (driver.request(BeginPasskey(), nora).public_key, begin_challenge(driver)[1]):
        assert options["timeout"] == PASSKEY_CHALLENGE.total_seconds() * 1000


def test_the_user_handle_may_be_absent_but_not_another_users(driver: Driver, nora: Actor) -> None:
    made = add(driver, nora)
    for absent in (None, ""):
        attempt, options = begin_challenge(driver)
        assert driver.request(by_passkey(attempt, made.sign(options, user_handle=absent))).secret
    attempt, options = begin_challenge(driver)
    answer = made.sign(options, user_handle=base64url(b"another"))
    assert isinstance(driver.refused(by_passkey(attempt, answer)), PasskeyRefused)


def test_a_credential_id_has_at_most_1023_bytes(driver: Driver, nora: Actor) -> None:
    add(driver, nora, credential_id=seeded.generator().randbytes(1023), algorithm=RS256)
    with pytest.raises(PasskeyRefused):
        add(driver, nora, credential_id=seeded.generator().randbytes(1024))
