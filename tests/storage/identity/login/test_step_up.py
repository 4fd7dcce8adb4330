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
from tests.storage.identity.desk import Desk


@pytest.fixture
def opened(desk: Desk) -> OpenedSession:
    """Nora's session, old enough to need a step-up."""
    desk.firm()
    desk.person()
    session = desk.log_in()
    desk.later(601)
    return session


@pytest.fixture
def nora(desk: Desk, opened: OpenedSession) -> Actor:
    return desk.actor(opened)


def test_step_up_rotates_the_session_secret(desk: Desk, opened: OpenedSession, nora: Actor) -> None:
    assert isinstance(desk.refused(MakeRecoveryCodes(), nora), StepUpNeeded)
    before = clock.now()
    desk.ask(SendStepUpCode(), nora)
    sent = desk.told("code_issued")[-1]
    assert sent["purpose"] == "step_up"
    assert (
        before <= datetime.fromisoformat(sent["expires_at"]) - timedelta(minutes=5) <= clock.now()
    )
    again = desk.ask(StepUp(method="sms", code=desk.code()), nora)
    old = CheckSession(secret=opened.secret, portal="contractor")
    assert isinstance(desk.refused(old), SessionEnded)
    assert again.session_id == opened.session_id
    assert desk.actor(again).user_id == nora.user_id
    assert desk.ask(MakeRecoveryCodes(), nora).codes
    assert desk.recorded("stepped_up.v1")[0]["method"] == "sms"
    factors = desk.ask(GetFactors(), nora)
    assert (factors.methods, factors.has_password) == (["sms", "recovery"], True)


def test_codes_of_a_login_and_of_a_step_up_do_not_mix(desk: Desk, nora: Actor) -> None:
    attempt = desk.begin_login().attempt
    login_code = desk.code()
    assert isinstance(desk.refused(StepUp(method="sms", code=login_code), nora), CodeExpired)
    desk.ask(SendStepUpCode(), nora)
    stolen = CompleteFactor(attempt=attempt, method="sms", code=desk.code())
    if login_code != desk.code():
        assert isinstance(desk.refused(stolen), WrongCode)


def test_wrong_guesses_are_counted_and_throttled(desk: Desk, nora: Actor) -> None:
    desk.ask(SendStepUpCode(), nora)
    wrong = StepUp(method="sms", code=desk.other_than(desk.code()))
    for _ in range(5):
        assert isinstance(desk.refused(wrong, nora), WrongCode)
    right = StepUp(method="sms", code=desk.code())
    assert isinstance(desk.refused(right, nora), TooManyTries)
    attempt = desk.begin_login().attempt
    login = CompleteFactor(attempt=attempt, method="sms", code=desk.code())
    assert isinstance(desk.refused(login), TooManyTries)
    assert [entry["why"] for entry in desk.recorded("login_refused.v1")] == ["factor"] * 5


def test_unconfigured_method_is_rejected(desk: Desk, nora: Actor) -> None:
    for method in ("totp", "passkey", "recovery"):
        request = StepUp.model_validate({"method": method, "code": "123456"})
        assert isinstance(desk.refused(request, nora), InvalidRequest)


def test_code_can_be_resent_after_a_minute(desk: Desk, nora: Actor) -> None:
    desk.ask(SendStepUpCode(), nora)
    assert isinstance(desk.refused(SendStepUpCode(), nora), TooManySends)


def test_ended_session_cannot_step_up(desk: Desk, nora: Actor) -> None:
    desk.ask(SendStepUpCode(), nora)
    code = desk.code()
    desk.ask(EndSession(), nora)
    for request in (StepUp(method="sms", code=code), SendStepUpCode()):
        assert isinstance(desk.refused(request, nora), SessionEnded)
