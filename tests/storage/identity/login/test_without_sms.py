"""Without an SMS provider, every account needs an authenticator app."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

import pyotp
import pytest

from services.chassis import clock
from services.chassis.messages import Actor
from services.chassis.settings import settings
from services.identity.contract.operations.factors import GetFactors
from services.identity.contract.operations.login import (
    BeginAppEnrolment,
    CompleteFactor,
    ConfirmAppEnrolment,
    ResendCode,
)
from services.identity.contract.operations.registration import ProveEmail
from tests.storage.identity.driver import Driver
from tests.storage.identity.login.test_passkeys import registered


@pytest.fixture(autouse=True)
def _no_sms(driver: Driver, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    del driver
    monkeypatch.setenv("TELEPHONY", "none")
    settings.cache_clear()
    yield
    settings.cache_clear()


def begin(driver: Driver) -> tuple[dict[str, str], pyotp.TOTP]:
    step = driver.begin_login()
    assert (step.next, step.methods, step.hint) == ("enrol_app", [], "")
    login = {"attempt": step.attempt, "proof": driver.link()}
    return login, pyotp.TOTP(driver.request(BeginAppEnrolment(**login)).secret)


def test_a_session_needs_the_password_the_mailed_link_and_the_apps_code(driver: Driver) -> None:
    driver.firm()
    driver.person()
    login, app = begin(driver)
    code, guessed = app.at(clock.now()), {**login, "proof": "x" * 43}
    for request, refusal in (
        (BeginAppEnrolment(**guessed), "LinkExpired"),
        (ConfirmAppEnrolment(**guessed, code=code), "LinkExpired"),
        (CompleteFactor(attempt=login["attempt"], method="totp", code=code), "LoginExpired"),
        (ConfirmAppEnrolment(**login, code=driver.other_than(code)), "WrongCode"),
    ):
        assert driver.refused(request).code == refusal
    assert driver.actor(driver.request(ConfirmAppEnrolment(**login, code=code))).firm_id
    step = driver.begin_login()
    assert step.methods == ["totp"]
    assert driver.refused(ResendCode(attempt=step.attempt)).errors[0].code == "no_sms"
    assert driver.published("code_issued") == []


def test_an_earlier_login_cannot_read_or_replace_the_enrolled_key(driver: Driver) -> None:
    driver.firm()
    driver.person(mobile=None)
    earlier, first = begin(driver)
    driver.later(5)
    login, app = begin(driver)
    assert app.secret != first.secret
    assert driver.refused(BeginAppEnrolment(**earlier)).code == "LoginExpired"
    driver.request(ConfirmAppEnrolment(**login, code=app.at(clock.now())))
    assert driver.refused(BeginAppEnrolment(**earlier)).code == "LoginExpired"


def test_an_unverified_mobile_never_becomes_a_factor(driver: Driver) -> None:
    registration = driver.register().registration_id
    receipt = driver.request(ProveEmail(registration_id=registration, token=driver.link()))
    assert receipt.firm_status == "waiting"
    assert driver.published("person_changed")[-1]["mobile"] is None


def test_registration_needs_no_mobile(driver: Driver) -> None:
    assert driver.register(admin={"mobile": None}).firm_status == "registering"


@pytest.fixture
def nora(driver: Driver) -> Actor:
    """A user who logged in while the utility still had SMS."""
    driver.firm()
    driver.person()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(type(settings()), "has_sms", True)
        return driver.actor(driver.log_in())


def test_enrolment_on_a_used_account_holds_sensitive_actions_for_a_day(driver, nora):
    login, app = begin(driver)
    before = clock.now()
    opened = driver.request(ConfirmAppEnrolment(**login, code=app.at(before)))
    held_until = driver.request(GetFactors(), driver.actor(opened)).held_until
    assert before <= held_until - timedelta(hours=24) <= clock.now()


def test_no_app_is_enrolled_while_the_other_portal_has_a_passkey(driver, nora):
    registered(driver, nora)
    driver.person(orgnr=None, staff_roles=("caseworker",))
    attempt = driver.begin_login(portal="operator").attempt
    enrolment = BeginAppEnrolment(attempt=attempt, proof=driver.link())
    assert driver.refused(enrolment).code == "LoginNotAllowed"
