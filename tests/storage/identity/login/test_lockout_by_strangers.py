"""Anonymous password guessing throttles unknown browsers, not the account's owner."""

from __future__ import annotations

import pytest

from services.identity.contract.errors import WrongLogin
from services.identity.contract.operations.login import BeginLogin, CompleteFactor
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.passwords import ChangePassword
from services.identity.contract.types.login import OpenedSession
from services.identity.login.rules import waits
from services.identity.store import hashing
from tests.storage.identity.driver import BERGEN, NORA, NORAS_MOBILE, PASSWORD, TRAINING, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE
from tests.storage.identity.provider import SIRI, Provider

WRONG = "feil-passord"


def login(password: str, known_as: str = "", email: str = NORA) -> BeginLogin:
    caller = Caller(address="198.51.100.7", known_as=known_as)
    return BeginLogin(
        email=email, password=password, portal="contractor", utility=BERGEN, caller=caller
    )


@pytest.fixture
def opened(driver: Driver) -> OpenedSession:
    """Nora's session, opened from her usual browser."""
    driver.firm()
    driver.person()
    return driver.log_in()


def test_known_browser_logs_in_during_anonymous_guessing(
    driver: Driver, opened: OpenedSession
) -> None:
    for _ in range(12):
        driver.refused(login(WRONG))
    assert isinstance(driver.refused(login(PASSWORD)), WrongLogin)
    assert isinstance(driver.refused(login(PASSWORD, "another-browsers-name")), WrongLogin)
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    pers_browser = driver.log_in(PER, PERS_MOBILE).known_as
    assert isinstance(driver.refused(login(PASSWORD, pers_browser)), WrongLogin)
    assert driver.request(login(PASSWORD, opened.known_as)).next == "factor"


def test_hundred_failures_disable_the_password_for_unknown_browsers_only(
    driver: Driver, opened: OpenedSession
) -> None:
    for known_as in ("", opened.known_as):
        for _ in range(waits.MAX_CONSECUTIVE):
            driver.refused(login(WRONG, known_as))
            driver.later(waits.MAX_WAIT_SECONDS + 1)
    assert isinstance(driver.refused(login(PASSWORD)), WrongLogin)
    assert driver.request(login(PASSWORD, opened.known_as)).next == "factor"


def test_guesses_from_a_known_browser_are_throttled_too(
    driver: Driver, opened: OpenedSession
) -> None:
    for _ in range(waits.FREE_FAILURES + 1):
        driver.refused(login(WRONG, opened.known_as))
    assert isinstance(driver.refused(login(PASSWORD, opened.known_as)), WrongLogin)
    assert driver.request(login(PASSWORD)).next == "factor"


def test_device_token_does_not_reveal_whether_an_address_is_known(
    driver: Driver, opened: OpenedSession
) -> None:
    seen = []
    for email in (NORA, "ukjent@muffe.example"):
        driver.refused(login(WRONG, email=email))
        before = [driver.count(table) for table in ("guard", "audit", "outbox")]
        refusal = driver.refused(login(WRONG, "another-browsers-name", email))
        after = [driver.count(table) for table in ("guard", "audit", "outbox")]
        seen.append((str(refusal.on_the_wire()), sum(after) - sum(before)))
    assert seen[0] == seen[1]


def test_password_can_be_changed_during_anonymous_guessing(
    driver: Driver, opened: OpenedSession
) -> None:
    for _ in range(12):
        driver.refused(login(WRONG))
    driver.request(
        ChangePassword(current=PASSWORD, password="kumlokk-og-rist-88"), driver.actor(opened)
    )


def test_address_claimed_by_an_sso_provider_does_not_lock_its_codes(
    provider: Provider, driver: Driver
) -> None:
    driver.firm(utility=TRAINING)
    driver.person(utility=TRAINING)
    provider.change(SIRI, email=NORA)
    step = provider.log_in(SIRI).step
    assert step is not None
    wrong = driver.other_than(driver.code())
    for _ in range(6):
        driver.refused(CompleteFactor(attempt=step.attempt, method="sms", code=wrong))
    assert driver.log_in(NORA, NORAS_MOBILE).secret


@pytest.mark.parametrize("email", [NORA, "ukjent@muffe.example"])
def test_throttled_guess_is_not_compared(
    driver: Driver, opened: OpenedSession, monkeypatch: pytest.MonkeyPatch, email: str
) -> None:
    compared: list[str] = []

    def note(kept: str | None, password: str) -> bool:
        compared.append(password)
        return False

    monkeypatch.setattr(hashing, "matches", note)
    for _ in range(waits.FREE_FAILURES + 6):
        assert isinstance(driver.refused(login(WRONG, email=email)), WrongLogin)
    assert len(compared) == waits.FREE_FAILURES + 1
