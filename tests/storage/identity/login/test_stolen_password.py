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
from tests.storage.identity.desk import BERGEN, NORA, SYSTEM, Desk
from tests.storage.identity.login.test_parallel_guesses import outcome_of

THIEFS = "+4799900099"


def enrols_by_password_alone(desk: Desk) -> str:
    """Try to enrol the thief's mobile with a fake link token; return the outcome."""
    attempt = desk.begin_login().attempt
    asked = BeginMobileEnrolment(attempt=attempt, mobile=THIEFS, proof="x" * 43)
    named = outcome_of(lambda: desk.ask(asked))
    if named != "right":
        return named
    confirmed = ConfirmMobileEnrolment(attempt=attempt, code=desk.code(THIEFS))
    return outcome_of(lambda: desk.ask(confirmed))


def test_phone_is_not_enrolled_without_the_emailed_link(desk: Desk) -> None:
    desk.firm()
    desk.person(mobile=None)
    assert enrols_by_password_alone(desk) == "LinkExpired"
    assert desk.told("code_issued") == []


def test_phone_would_be_enrolled_without_the_link_check(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    desk.firm()
    desk.person(mobile=None)
    module = import_module("services.identity.login.pending_login")
    monkeypatch.setattr(module, "same", lambda *_: True)
    assert enrols_by_password_alone(desk) == "right"


@pytest.mark.parametrize("method", ["sms", "totp", "passkey", "recovery"])
def test_no_method_opens_a_session_without_the_factor(desk: Desk, method: FactorMethod) -> None:
    desk.firm()
    desk.person()
    attempt = desk.begin_login().attempt
    guess = CompleteFactor(attempt=attempt, method=method, code=desk.other_than(desk.code()))
    assert outcome_of(lambda: desk.ask(guess)) in ("WrongCode", "InvalidRequest")
    assert desk.count("login_session") == 0


def test_hijacked_stale_session_cannot_add_a_factor(desk: Desk) -> None:
    desk.firm()
    desk.person()
    nora = desk.actor(desk.log_in())
    desk.later(601)
    assert outcome_of(lambda: desk.ask(BeginTotp(), nora)) == "StepUpNeeded"
    change = BeginMobileChange(mobile=THIEFS)
    assert outcome_of(lambda: desk.ask(change, nora)) == "StepUpNeeded"


def test_hijacked_session_could_add_a_factor_without_step_up(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    desk.firm()
    desk.person()
    nora = desk.actor(desk.log_in())
    desk.later(601)
    module = import_module("services.identity.login.operations.factors")
    monkeypatch.setattr(module, "ensure_stepped_up", lambda *_, **__: None)
    assert outcome_of(lambda: desk.ask(BeginTotp(), nora)) == "right"


def test_stolen_mailbox_allows_a_reset_but_not_a_login(desk: Desk) -> None:
    """The second factor is unchanged, and the owner is notified of the reset by SMS."""
    desk.firm()
    desk.person()
    desk.ask(AskPasswordReset(email=NORA, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        send_reset_links(work)
    desk.ask(ResetPassword(token=desk.link(), password="kumlokk-og-rist-88"))
    step = desk.begin_login(password="kumlokk-og-rist-88")
    assert (step.next, step.methods) == ("factor", ["sms"])
    assert desk.count("login_session") == 0
    assert desk.told("password_changed")[0]["mobile"]
