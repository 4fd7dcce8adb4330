"""A passkey that verifies its user is a whole login."""

from __future__ import annotations

from typing import Any

import pytest

from services.chassis.messages import Actor
from services.identity.contract import errors
from services.identity.contract.operations.factors import (
    AddPasskey,
    BeginPasskey,
    ListPasskeys,
)
from services.identity.contract.operations.login import (
    AskLoginPasskey,
    AskPasswordlessChallenge,
    BeginLogin,
    CompleteFactor,
    GetLoginOptions,
    LogInWithPasskey,
    ResendCode,
)
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.operations.step_up import AskStepUpPasskey, StepUp
from services.identity.contract.operations.users import LockUser
from services.identity.contract.operations.utilities import ConfigureUtility
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.utilities import UtilityView
from services.identity.login.rules import waits
from services.identity.settings import identity_settings
from tests.storage.identity.driver import BERGEN, NORA, NORAS_MOBILE, PASSWORD, SYSTEM, Driver
from tests.storage.identity.provider import OPERATOR, SIRI, Provider
from tests.support.authenticator import PRESENT, VERIFIED, Authenticator


def register(driver: Driver, actor: Actor, key: Authenticator) -> Authenticator:
    options = driver.request(BeginPasskey(), actor).public_key
    driver.request(AddPasskey(name="Telefonen", credential=key.make(options)), actor)
    return key


def new_key(**changes: Any) -> Authenticator:
    return Authenticator(origin=identity_settings().public_url, rp_id="localhost", **changes)


@pytest.fixture
def phone(driver: Driver, nora: Actor) -> Authenticator:
    return register(driver, nora, new_key())


def login(
    driver: Driver, key: Authenticator, portal: Portal = "contractor", **lies: Any
) -> LogInWithPasskey:
    options = driver.request(AskPasswordlessChallenge(portal=portal)).public_key
    return LogInWithPasskey(credential=key.sign(options, **lies), portal=portal, utility=BERGEN)


def use_as_second_factor(driver: Driver, key: Authenticator, password: str = PASSWORD) -> None:
    step = driver.begin_login(password=password)
    options = driver.request(AskLoginPasskey(attempt=step.attempt)).public_key
    driver.request(CompleteFactor(attempt=step.attempt, method="passkey", code=key.sign(options)))


def test_passkey_logs_in_without_password_or_sms(driver: Driver, phone: Authenticator) -> None:
    sent = len(driver.published("code_issued"))
    opened = driver.request(login(driver, phone).model_copy(update={"remember": True}))
    assert (driver.actor(opened).name, opened.remembered) == ("Nora Nordvik", True)
    assert driver.recorded("session_opened.v1")[-1]["method"] == "passwordless"
    assert len(driver.published("code_issued")) == sent


def test_challenge_requires_verification_and_is_not_stored(driver: Driver) -> None:
    options = driver.request(AskPasswordlessChallenge(portal="contractor")).public_key
    assert (options["userVerification"], options["allowCredentials"]) == ("required", [])
    assert driver.count("passkey_challenge") == 0


@pytest.mark.parametrize(
    ("lies", "refusal"),
    [
        ({"flags": PRESENT}, errors.PasskeyNeedsPassword),
        ({"flags": VERIFIED}, errors.PasskeyRefused),
        ({"origin": "https://portal.example.net"}, errors.PasskeyRefused),
        ({"user_handle": None}, errors.PasskeyRefused),
        ({"user_handle": "b3RoZXI"}, errors.PasskeyRefused),
        ({"signature": b"\x30\x06\x02\x01\x01\x02\x01\x01"}, errors.PasskeyRefused),
    ],
)
def test_insufficient_assertion_is_refused_and_logged(
    driver: Driver, phone: Authenticator, lies: dict[str, Any], refusal: type
) -> None:
    assert isinstance(driver.refused(login(driver, phone, **lies)), refusal)
    assert [entry["why"] for entry in driver.recorded("login_refused.v1")] == ["factor"]


@pytest.mark.parametrize("challenge", ["", "AAAA", "_w", "w6UuMS4y", "OTk5OTk5OTk5OS54Lnk"])
def test_challenge_that_the_portal_did_not_issue_is_refused(
    driver: Driver, phone: Authenticator, challenge: str
) -> None:
    assert isinstance(
        driver.refused(login(driver, phone, challenge=challenge)), errors.PasskeyRefused
    )


def test_challenge_works_once_for_five_minutes_at_one_portal(driver: Driver, nora: Actor) -> None:
    synced = register(driver, nora, new_key(step=0))
    used, late = login(driver, synced), login(driver, synced)
    driver.request(used)
    assert isinstance(driver.refused(used), errors.PasskeyRefused)
    other = driver.request(AskPasswordlessChallenge(portal="operator")).public_key["challenge"]
    assert isinstance(driver.refused(login(driver, synced, challenge=other)), errors.PasskeyRefused)
    driver.later(301)
    assert isinstance(driver.refused(late), errors.PasskeyRefused)


def test_passkey_is_unknown_at_the_other_portal(driver: Driver, phone: Authenticator) -> None:
    assert isinstance(driver.refused(login(driver, phone, "operator")), errors.PasskeyUnknown)
    assert driver.recorded("login_refused.unknown") == [{"portal": "operator", "why": "factor"}]


def test_failures_are_throttled(driver: Driver, phone: Authenticator) -> None:
    for _ in range(waits.MAX_IN_WINDOW):
        driver.refused(login(driver, phone, user_handle="b3RoZXI"))
    assert isinstance(driver.refused(login(driver, phone)), errors.TooManyTries)


def test_pin_set_after_registration_counts_only_after_a_password_login(
    driver: Driver, nora: Actor
) -> None:
    key = register(driver, nora, new_key(flags=PRESENT))
    use_as_second_factor(driver, key)
    key.flags = PRESENT | VERIFIED
    options = driver.request(AskStepUpPasskey(), nora).public_key
    driver.request(StepUp(method="passkey", code=key.sign(options)), nora)
    assert isinstance(driver.refused(login(driver, key)), errors.PasskeyNeedsPassword)
    assert driver.request(ListPasskeys(), nora).items[0].needs_password
    use_as_second_factor(driver, key)
    assert driver.request(login(driver, key)).secret


def test_new_password_must_be_given_once_with_the_passkey(
    driver: Driver, nora: Actor, phone: Authenticator
) -> None:
    driver.request(ChangePassword(current=PASSWORD, password="kumlokk-og-rist-88"), nora)
    assert isinstance(driver.refused(login(driver, phone)), errors.PasskeyNeedsPassword)
    use_as_second_factor(driver, phone, "kumlokk-og-rist-88")
    assert driver.request(login(driver, phone)).secret


def test_locked_user_is_refused(driver: Driver, nora: Actor, phone: Authenticator) -> None:
    driver.request(LockUser(person_id=nora.user_id, firm_id=nora.firm_id), driver.registrar())
    assert isinstance(driver.refused(login(driver, phone)), errors.BlockedByFirm)
    assert driver.recorded("login_refused.v1")[-1]["why"] == "locked"


def test_staff_whose_role_comes_from_the_provider_must_use_it(
    driver: Driver, provider: Provider
) -> None:
    email = "siri@fjordby.example"
    driver.person(email, orgnr=None, staff_roles=("caseworker",))
    siri = driver.actor(driver.log_in(email, portal="operator"), "operator")
    key = register(driver, siri, Authenticator(origin=OPERATOR, rp_id="operator.example"))
    assert driver.request(login(driver, key, "operator")).secret
    step = provider.log_in(SIRI).step
    assert step is not None
    assert step.code_withheld
    driver.request(ResendCode(attempt=step.attempt))
    driver.request(
        CompleteFactor(attempt=step.attempt, method="sms", code=driver.code(NORAS_MOBILE))
    )
    assert isinstance(driver.refused(login(driver, key, "operator")), errors.LoginNotAllowed)


def test_user_with_a_passkey_gets_an_sms_only_on_request(driver: Driver, nora: Actor) -> None:
    begin = BeginLogin(
        email=NORA, password=PASSWORD, portal="contractor", utility=BERGEN, prefer_passkey=True
    )
    assert not driver.request(begin).code_withheld
    register(driver, nora, new_key())
    sent = len(driver.published("code_issued"))
    step = driver.request(begin)
    assert (step.code_withheld, len(driver.published("code_issued"))) == (True, sent)
    driver.request(ResendCode(attempt=step.attempt))
    assert driver.request(
        CompleteFactor(attempt=step.attempt, method="sms", code=driver.code())
    ).secret


def test_passkeys_are_not_offered_at_a_host_where_they_cannot_work(driver: Driver) -> None:
    names = {"name": "Vestvik", "short_name": "Vestvik", "duty_phone": "+4712345678"}
    view = UtilityView(utility="vestvik", contractor_url="https://vestvik.example", **names)
    driver.request(ConfigureUtility(view=view), SYSTEM)
    assert driver.request(GetLoginOptions(portal="contractor", utility=BERGEN)).passkey
    assert not driver.request(GetLoginOptions(portal="contractor", utility="vestvik")).passkey
