"""Without an SMS provider, every account needs an authenticator app."""

from __future__ import annotations

from collections.abc import Iterator

import pyotp
import pytest

from services.chassis import clock
from services.chassis.settings import settings
from services.identity.contract.operations.login import (
    BeginAppEnrolment,
    CompleteFactor,
    ConfirmAppEnrolment,
    ResendCode,
)
from services.identity.contract.operations.registration import ProveEmail
from tests.storage.identity.driver import Driver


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
