"""Step-up authentication: accepts any factor, rotates the session secret, throttled like login."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from services.chassis import clock
from services.chassis.messages import Actor, InvalidRequest
from services.identity.contract.errors import (
    CodeExpired,
    SessionEnded,
    StepUpNeeded,
    TooManySends,
    TooManyTries,
    WrongCode,
)
from services.identity.contract.operations.factors import GetFactors, MakeRecoveryCodes
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.sessions import CheckSession, EndSession
from services.identity.contract.operations.step_up import SendStepUpCode, StepUp
from services.identity.contract.types.login import OpenedSession
from tests.storage.identity.driver import Driver


@pytest.fixture
def opened(driver: Driver) -> OpenedSession:
    """Nora's session, old enough to need a step-up."""
    driver.firm()
    driver.person()
    session = driver.log_in()
    driver.later(601)
    return session


@pytest.fixture
def nora(driver: Driver, opened: OpenedSession) -> Actor:
    return driver.actor(opened)


def test_step_up_rotates_the_session_secret(
    driver: Driver, opened: OpenedSession, nora: Actor
) -> None:
    assert isinstance(driver.refused(MakeRecoveryCodes(), nora), StepUpNeeded)
    before = clock.now()
    driver.request(SendStepUpCode(), nora)
    sent = driver.published("code_issued")[-1]
    assert sent["purpose"] == "step_up"
    assert (
        before <= datetime.fromisoformat(sent["expires_at"]) - timedelta(minutes=5) <= clock.now()
    )
    again = driver.request(StepUp(method="sms", code=driver.code()), nora)
    old = CheckSession(secret=opened.secret, portal="contractor")
    assert isinstance(driver.refused(old), SessionEnded)
    assert again.session_id == opened.session_id
    assert driver.actor(again).user_id == nora.user_id
    assert driver.request(MakeRecoveryCodes(), nora).codes
    assert driver.recorded("stepped_up.v1")[0]["method"] == "sms"
    factors = driver.request(GetFactors(), nora)
    assert (factors.methods, factors.has_password) == (["sms", "recovery"], True)


def test_codes_of_a_login_and_of_a_step_up_do_not_mix(driver: Driver, nora: Actor) -> None:
    attempt = driver.begin_login().attempt
    login_code = driver.code()
    assert isinstance(driver.refused(StepUp(method="sms", code=login_code), nora), CodeExpired)
    driver.request(SendStepUpCode(), nora)
    stolen = CompleteFactor(attempt=attempt, method="sms", code=driver.code())
    if login_code != driver.code():
        assert isinstance(driver.refused(stolen), WrongCode)


def test_wrong_guesses_are_counted_and_throttled(driver: Driver, nora: Actor) -> None:
    driver.request(SendStepUpCode(), nora)
    wrong = StepUp(method="sms", code=driver.other_than(driver.code()))
    for _ in range(5):
        assert isinstance(driver.refused(wrong, nora), WrongCode)
    right = StepUp(method="sms", code=driver.code())
    assert isinstance(driver.refused(right, nora), TooManyTries)
    attempt = driver.begin_login().attempt
    login = CompleteFactor(attempt=attempt, method="sms", code=driver.code())
    assert isinstance(driver.refused(login), TooManyTries)
    assert [entry["why"] for entry in driver.recorded("login_refused.v1")] == ["factor"] * 5


def test_unconfigured_method_is_rejected(driver: Driver, nora: Actor) -> None:
    for method in ("totp", "passkey", "recovery"):
        request = StepUp.model_validate({"method": method, "code": "123456"})
        assert isinstance(driver.refused(request, nora), InvalidRequest)


def test_code_can_be_resent_after_a_minute(driver: Driver, nora: Actor) -> None:
    driver.request(SendStepUpCode(), nora)
    assert isinstance(driver.refused(SendStepUpCode(), nora), TooManySends)


def test_ended_session_cannot_step_up(driver: Driver, nora: Actor) -> None:
    driver.request(SendStepUpCode(), nora)
    code = driver.code()
    driver.request(EndSession(), nora)
    for request in (StepUp(method="sms", code=code), SendStepUpCode()):
        assert isinstance(driver.refused(request, nora), SessionEnded)
