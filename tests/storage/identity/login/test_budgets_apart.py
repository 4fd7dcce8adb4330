"""Anonymous clients have their own send budget and cannot exhaust the budget for logins."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.identity.contract.errors import TooManySends
from services.identity.contract.operations.mobile import BeginMobileChange
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.passwords import AskPasswordReset
from services.identity.login.sweeps import send_reset_links
from services.identity.settings import identity_settings
from tests.storage.identity.driver import BERGEN, NORA, NORAS_MOBILE, SYSTEM, Driver, registration


def strangers(driver: Driver, number: int, **admin: str) -> TooManySends | None:
    """Register a firm anonymously from a new IP address; return the rate limit error, if any."""
    named = {"email": f"noen{number}@muffe.example", "mobile": f"+47999001{number:02d}", **admin}
    caller = Caller(address=f"198.51.100.{number}")
    request = registration(orgnr="312124718", admin=named).model_copy(update={"caller": caller})
    try:
        driver.request(request)
    except TooManySends as refusal:
        return refusal
    return None


@pytest.fixture
def nora(driver: Driver) -> Driver:
    driver.firm()
    driver.person()
    return driver


def test_anonymous_daily_budget_is_separate_from_the_login_budget(
    nora: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SENDS_DAY", "2")
    monkeypatch.setenv("SENDS_DAY_BEFORE_PASSWORD", "2")
    identity_settings.cache_clear()
    assert [strangers(nora, number) is None for number in range(3)] == [True, True, False]
    assert nora.log_in().secret


def test_registrations_with_a_users_contacts_do_not_block_their_codes(
    nora: Driver,
) -> None:
    refused = [strangers(nora, number, email=NORA, mobile=NORAS_MOBILE) for number in range(4)]
    assert isinstance(refused[3], TooManySends)
    assert nora.log_in().secret


def test_mobile_changes_to_a_users_number_do_not_block_their_codes(nora: Driver) -> None:
    for number in range(3):
        email, mobile = f"tyv{number}@muffe.example", f"+479990012{number}"
        nora.person(email, mobile=mobile)
        thief = nora.actor(nora.log_in(email, mobile))
        nora.request(BeginMobileChange(mobile=NORAS_MOBILE), thief)
    assert nora.log_in().secret


def test_anonymous_reset_requests_do_not_block_the_enrolment_link(driver: Driver) -> None:
    driver.firm()
    driver.person(mobile=None)
    for number in range(4):
        caller = Caller(address=f"198.51.100.{number}")
        requested = AskPasswordReset(email=NORA, portal="contractor", utility=BERGEN, caller=caller)
        driver.request(requested)
        with begin(SYSTEM) as work:
            send_reset_links(work)
        driver.later(61)
    assert len(driver.published("link_issued")) == 3
    assert driver.begin_login().next == "enrol_mobile"
    assert len(driver.published("link_issued")) == 4


def test_send_limit_ignores_the_case_of_an_address(driver: Driver) -> None:
    written = ("ola@muffe.example", "Ola@muffe.example", "OLA@muffe.example", "ola@Muffe.Example")
    refused = [strangers(driver, number, email=email) for number, email in enumerate(written)]
    assert [refusal is None for refusal in refused] == [True, True, True, False]
