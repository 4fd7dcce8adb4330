"""Mobile enrolment for imported users. A password alone is never enough."""

from __future__ import annotations

import pytest

from services.identity.contract.errors import LinkExpired, LoginExpired, TooManySends, WrongCode
from services.identity.contract.operations.login import (
    BeginMobileEnrolment,
    CompleteFactor,
    ConfirmMobileEnrolment,
    ResendCode,
)
from services.identity.contract.operations.sessions import CheckSession
from tests.storage.identity.driver import NORA, NORAS_MOBILE, Driver


@pytest.fixture
def attempt(driver: Driver) -> str:
    """The login attempt of Nora, imported without a mobile, after a correct password."""
    driver.firm()
    driver.person(mobile=None)
    step = driver.begin_login()
    assert (step.next, step.methods, step.hint) == ("enrol_mobile", [], "")
    return step.attempt


def named(attempt: str, proof: str, mobile: str = NORAS_MOBILE) -> BeginMobileEnrolment:
    return BeginMobileEnrolment(attempt=attempt, mobile=mobile, proof=proof)


def test_enrolment_needs_the_emailed_link_and_an_sms_code(driver: Driver, attempt: str) -> None:
    [link] = driver.published("link_issued")
    assert (link["purpose"], link["path"]) == ("enrolment", "/logg-inn/mobil?bevis={token}")
    assert driver.published("code_issued") == []

    driver.request(named(attempt, driver.link()))
    [code] = driver.published("code_issued")
    assert (code["purpose"], code["mobile"]) == ("enrolment", NORAS_MOBILE)
    opened = driver.request(ConfirmMobileEnrolment(attempt=attempt, code=driver.code()))

    assert driver.request(CheckSession(secret=opened.secret, portal="contractor")).actor.firm_id
    [reported] = driver.published("mobile_enrolled")
    assert (reported["email"], reported["old_mobile"]) == (NORA, None)
    assert driver.published("person_changed")[-1]["mobile"] == NORAS_MOBILE
    assert driver.begin_login().next == "factor"


def test_a_password_alone_enrols_nothing(driver: Driver, attempt: str) -> None:
    assert isinstance(driver.refused(named(attempt, "x" * 43)), LinkExpired)
    for request in (
        CompleteFactor(attempt=attempt, method="sms", code="123456"),
        ResendCode(attempt=attempt),
    ):
        assert isinstance(driver.refused(request), LoginExpired)
    assert driver.refused(ConfirmMobileEnrolment(attempt=attempt, code="123456")).keeps
    assert driver.published("code_issued") == []


def test_link_from_another_login_attempt_is_rejected(driver: Driver, attempt: str) -> None:
    old_proof = driver.link()
    other = driver.begin_login().attempt
    assert isinstance(driver.refused(named(other, old_proof)), LinkExpired)
    assert isinstance(driver.refused(named(attempt, driver.link())), LinkExpired)


def test_mistyped_number_can_be_corrected(driver: Driver, attempt: str) -> None:
    driver.request(named(attempt, driver.link(), "+4799900077"))
    sent_there = driver.code("+4799900077")
    driver.request(named(attempt, driver.link()))
    if sent_there != driver.code():
        old = ConfirmMobileEnrolment(attempt=attempt, code=sent_there)
        assert isinstance(driver.refused(old), WrongCode)
    opened = driver.request(ConfirmMobileEnrolment(attempt=attempt, code=driver.code()))
    assert opened.person.mobile_hint == "*** ** 001"


def test_of_two_logins_at_once_the_first_to_confirm_wins(driver: Driver, attempt: str) -> None:
    first_proof = driver.link()
    other = driver.begin_login().attempt
    driver.request(named(other, driver.link(), "+4799900066"))
    driver.request(named(attempt, first_proof))
    driver.request(ConfirmMobileEnrolment(attempt=attempt, code=driver.code()))
    late = ConfirmMobileEnrolment(attempt=other, code=driver.code("+4799900066"))
    assert isinstance(driver.refused(late), LoginExpired)
    third = named(other, driver.link(), "+4799900066")
    assert isinstance(driver.refused(third), LoginExpired)


def test_link_expires_with_the_login_attempt(driver: Driver, attempt: str) -> None:
    driver.later(901)
    assert isinstance(driver.refused(named(attempt, driver.link())), LoginExpired)


def test_enrolment_code_can_be_resent_after_a_minute(driver: Driver, attempt: str) -> None:
    driver.request(named(attempt, driver.link()))
    assert isinstance(driver.refused(ResendCode(attempt=attempt)), TooManySends)
    driver.later(61)
    driver.request(ResendCode(attempt=attempt))
    assert [data["purpose"] for data in driver.published("code_issued")] == ["enrolment"] * 2
