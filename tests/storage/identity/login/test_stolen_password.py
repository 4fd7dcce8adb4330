"""Attacks with a stolen password, with negative controls that disable the blocking check."""

from __future__ import annotations

from importlib import import_module

import pytest

from services.chassis.db.transaction import begin
from services.identity.contract.operations.factors import BeginTotp
from services.identity.contract.operations.login import (
    BeginMobileEnrolment,
    CompleteFactor,
    ConfirmMobileEnrolment,
)
from services.identity.contract.operations.mobile import BeginMobileChange
from services.identity.contract.operations.passwords import AskPasswordReset, ResetPassword
from services.identity.contract.types.enums import FactorMethod
from services.identity.login.sweeps import send_reset_links
from tests.storage.identity.driver import BERGEN, NORA, SYSTEM, Driver
from tests.storage.identity.login.test_parallel_guesses import outcome_of

THIEFS = "+4799900099"


def enrols_by_password_alone(driver: Driver) -> str:
    """Try to enrol the thief's mobile with a fake link token; return the outcome."""
    attempt = driver.begin_login().attempt
    request = BeginMobileEnrolment(attempt=attempt, mobile=THIEFS, proof="x" * 43)
    named = outcome_of(lambda: driver.request(request))
    if named != "right":
        return named
    confirmed = ConfirmMobileEnrolment(attempt=attempt, code=driver.code(THIEFS))
    return outcome_of(lambda: driver.request(confirmed))


def test_phone_is_not_enrolled_without_the_emailed_link(driver: Driver) -> None:
    driver.firm()
    driver.person(mobile=None)
    assert enrols_by_password_alone(driver) == "LinkExpired"
    assert driver.published("code_issued") == []


def test_phone_would_be_enrolled_without_the_link_check(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    driver.firm()
    driver.person(mobile=None)
    module = import_module("services.identity.login.pending_login")
    monkeypatch.setattr(module, "same", lambda *_: True)
    assert enrols_by_password_alone(driver) == "right"


@pytest.mark.parametrize("method", ["sms", "totp", "passkey", "recovery"])
def test_no_method_opens_a_session_without_the_factor(driver: Driver, method: FactorMethod) -> None:
    driver.firm()
    driver.person()
    attempt = driver.begin_login().attempt
    guess = CompleteFactor(attempt=attempt, method=method, code=driver.other_than(driver.code()))
    assert outcome_of(lambda: driver.request(guess)) in ("WrongCode", "InvalidRequest")
    assert driver.count("login_session") == 0


def test_hijacked_stale_session_cannot_add_a_factor(driver: Driver) -> None:
    driver.firm()
    driver.person()
    nora = driver.actor(driver.log_in())
    driver.later(601)
    assert outcome_of(lambda: driver.request(BeginTotp(), nora)) == "StepUpNeeded"
    change = BeginMobileChange(mobile=THIEFS)
    assert outcome_of(lambda: driver.request(change, nora)) == "StepUpNeeded"


def test_hijacked_session_could_add_a_factor_without_step_up(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    driver.firm()
    driver.person()
    nora = driver.actor(driver.log_in())
    driver.later(601)
    monkeypatch.setattr(BeginTotp, "step_up", None)
    assert outcome_of(lambda: driver.request(BeginTotp(), nora)) == "right"


def test_stolen_mailbox_allows_a_reset_but_not_a_login(driver: Driver) -> None:
    """The second factor is unchanged, and the owner is notified of the reset by SMS."""
    driver.firm()
    driver.person()
    driver.request(AskPasswordReset(email=NORA, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        send_reset_links(work)
    driver.request(ResetPassword(token=driver.link(), password="kumlokk-og-rist-88"))
    step = driver.begin_login(password="kumlokk-og-rist-88")
    assert (step.next, step.methods) == ("factor", ["sms"])
    assert driver.count("login_session") == 0
    assert driver.published("password_changed")[0]["mobile"]
