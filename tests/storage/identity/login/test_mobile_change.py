"""Changing the mobile number: step-up, verification code, notifications and a one-day hold."""

from __future__ import annotations

from services.chassis.messages import Actor
from services.identity.contract.errors import (
    CodeExpired,
    OnHold,
    SessionEnded,
    StepUpNeeded,
    TooManySends,
    WrongCode,
)
from services.identity.contract.operations.factors import (
    BeginPasskey,
    BeginTotp,
    GetFactors,
    MakeRecoveryCodes,
)
from services.identity.contract.operations.mobile import BeginMobileChange, ConfirmMobileChange
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.operations.sessions import CheckSession
from tests.storage.identity.driver import NORA, NORAS_MOBILE, PASSWORD, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

NEW = "+4799900044"


def moved(driver: Driver, nora: Actor, mobile: str = NEW) -> None:
    driver.request(BeginMobileChange(mobile=mobile), nora)
    driver.request(ConfirmMobileChange(code=driver.code(mobile)), nora)


def test_codes_go_to_the_new_number_and_old_contacts_are_notified(
    driver: Driver, nora: Actor
) -> None:
    other = driver.log_in()
    moved(driver, nora)
    [reported] = driver.published("mobile_enrolled")
    assert (reported["email"], reported["old_mobile"]) == (NORA, NORAS_MOBILE)
    assert driver.published("person_changed")[-1]["mobile"] == NEW
    assert driver.begin_login().hint == "*** ** 044"
    gone = CheckSession(secret=other.secret, portal="contractor")
    assert isinstance(driver.refused(gone), SessionEnded)


def test_nothing_changes_before_the_code(driver: Driver, nora: Actor) -> None:
    driver.request(BeginMobileChange(mobile=NEW), nora)
    wrong = ConfirmMobileChange(code=driver.other_than(driver.code(NEW)))
    assert isinstance(driver.refused(wrong, nora), WrongCode)
    assert driver.begin_login().hint == "*** ** 001"
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    per = driver.actor(driver.log_in(PER, PERS_MOBILE))
    assert isinstance(driver.refused(ConfirmMobileChange(code=driver.code(NEW)), per), CodeExpired)


def test_sensitive_actions_wait_a_day(driver: Driver, nora: Actor) -> None:
    moved(driver, nora)
    held = BeginTotp(), BeginPasskey(), MakeRecoveryCodes(), BeginMobileChange(mobile=NORAS_MOBILE)
    for request in held:
        assert isinstance(driver.refused(request, nora), OnHold)
    assert driver.request(GetFactors(), nora).held_until
    driver.request(ChangePassword(current=PASSWORD, password="kumlokk-og-rist-88"), nora)


def test_change_requires_recent_step_up(driver: Driver, nora: Actor) -> None:
    driver.later(601)
    for request in (BeginMobileChange(mobile=NEW), ConfirmMobileChange(code="123456")):
        assert isinstance(driver.refused(request, nora), StepUpNeeded)


def test_a_code_for_one_number_confirms_no_other(driver: Driver, nora: Actor) -> None:
    driver.request(BeginMobileChange(mobile=NEW), nora)
    first = driver.code(NEW)
    driver.request(BeginMobileChange(mobile="+4799900055"), nora)
    if first != driver.code("+4799900055"):
        assert isinstance(driver.refused(ConfirmMobileChange(code=first), nora), WrongCode)
    assert driver.begin_login().hint == "*** ** 001"


def test_account_is_limited_to_three_new_numbers_in_ten_minutes(
    driver: Driver, nora: Actor
) -> None:
    for number in range(3):
        driver.request(BeginMobileChange(mobile=f"+479990006{number}"), nora)
    one_more = BeginMobileChange(mobile="+4799900069")
    assert isinstance(driver.refused(one_more, nora), TooManySends)


def test_confirmation_fails_without_a_pending_change(driver: Driver, nora: Actor) -> None:
    assert isinstance(driver.refused(ConfirmMobileChange(code="123456"), nora), CodeExpired)
    driver.request(BeginMobileChange(mobile=NEW), nora)
    driver.later(301)
    late = ConfirmMobileChange(code=driver.code(NEW))
    assert isinstance(driver.refused(late, nora), CodeExpired)
