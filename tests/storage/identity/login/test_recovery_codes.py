"""Recovery codes: ten single-use codes, stored as hashes, with a notification on use."""

from __future__ import annotations

import pytest
from sqlalchemy import select

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest
from services.identity.contract.errors import StepUpNeeded, WrongCode
from services.identity.contract.operations.factors import GetFactors, MakeRecoveryCodes
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.step_up import StepUp
from services.identity.login.model.factors import RecoveryCode
from tests.storage.identity.driver import NORA, SYSTEM, Driver
from tests.storage.identity.login.test_parallel_guesses import outcome_of, together


@pytest.fixture
def codes(driver: Driver, nora: Actor) -> list[str]:
    """Nora's ten recovery codes."""
    return driver.request(MakeRecoveryCodes(), nora).codes


def by_paper(driver: Driver, code: str) -> CompleteFactor:
    return CompleteFactor(attempt=driver.begin_login().attempt, method="recovery", code=code)


def test_ten_80_bit_codes_are_stored_as_hashes(
    driver: Driver, nora: Actor, codes: list[str]
) -> None:
    assert len(set(codes)) == 10
    assert all(len(code.replace("-", "")) == 16 for code in codes)
    with begin(SYSTEM) as work:
        kept = work.session.scalars(select(RecoveryCode.hash)).all()
    assert len(kept) == 10
    assert not {code.replace("-", "") for code in codes} & {*kept}
    assert driver.request(GetFactors(), nora).recovery_left == 10


def test_code_works_once_and_the_owner_is_notified(
    driver: Driver, nora: Actor, codes: list[str]
) -> None:
    assert driver.begin_login().methods == ["sms", "recovery"]
    typed = codes[0].upper().replace("-", " ").replace("0", "O")
    assert driver.request(by_paper(driver, typed)).secret
    [reported] = driver.published("recovery_code_used")
    assert (reported["email"], reported["left"]) == (NORA, 9)
    assert driver.request(GetFactors(), nora).recovery_left == 9
    assert isinstance(driver.refused(by_paper(driver, codes[0])), WrongCode)


def test_concurrent_use_of_a_code_opens_one_session(driver: Driver, codes: list[str]) -> None:
    wanted = [by_paper(driver, codes[0]) for _ in range(2)] * 8
    outcomes = together(16, lambda: outcome_of(lambda: driver.request(wanted.pop())))
    assert outcomes["right"] == 1


def test_new_codes_void_the_old(driver: Driver, nora: Actor, codes: list[str]) -> None:
    driver.request(MakeRecoveryCodes(), nora)
    assert isinstance(driver.refused(by_paper(driver, codes[0])), WrongCode)
    assert [reported["change"] for reported in driver.published("factor_changed")] == [
        "recovery_codes_made"
    ] * 2


def test_method_is_unavailable_without_codes(driver: Driver, nora: Actor) -> None:
    refused = driver.refused(by_paper(driver, "0000-0000-0000-0000"))
    assert isinstance(refused, InvalidRequest)


def test_another_persons_code_is_rejected(driver: Driver, codes: list[str]) -> None:
    driver.person("per@muffe.example", mobile="+4799900002", name="Per Pump")
    per = driver.actor(driver.log_in("per@muffe.example", "+4799900002"))
    his = driver.request(GetFactors(), per)
    assert (his.methods, his.recovery_left) == (["sms"], 0)
    driver.request(MakeRecoveryCodes(), per)
    attempt = driver.begin_login("per@muffe.example").attempt
    stolen = CompleteFactor(attempt=attempt, method="recovery", code=codes[0])
    assert isinstance(driver.refused(stolen), WrongCode)


def test_generating_codes_requires_recent_step_up(driver: Driver, nora: Actor) -> None:
    driver.later(601)
    assert isinstance(driver.refused(MakeRecoveryCodes(), nora), StepUpNeeded)


def test_method_is_unavailable_after_the_last_code_is_used(
    driver: Driver, nora: Actor, codes: list[str]
) -> None:
    for code in codes:
        driver.request(StepUp(method="recovery", code=code), nora)
    assert driver.begin_login().methods == ["sms"]
