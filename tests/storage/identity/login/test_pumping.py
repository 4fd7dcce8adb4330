"""SMS pumping and mail flooding: each send limit stops its attack.

With `sends.claim` stubbed out, the same attacks continue without limit. Its advisory lock is tested
in `test_parallel_guesses.py`.
"""

from __future__ import annotations

from collections.abc import Callable

import pytest

from services.identity.contract.errors import TooManySends
from services.identity.contract.operations.login import ResendCode
from services.identity.contract.operations.mobile import BeginMobileChange
from services.identity.contract.operations.origin import Caller
from services.identity.contract.operations.passwords import AskPasswordReset
from services.identity.contract.operations.registration import ResendRegistrationCode
from services.identity.contract.operations.step_up import SendStepUpCode
from services.identity.settings import identity_settings
from services.identity.store import sends
from tests.storage.identity.driver import BERGEN, NORAS_MOBILE, Driver, registration
from tests.storage.identity.login.test_parallel_guesses import outcome_of

pytestmark = pytest.mark.slow

TRIES = 40
FROM = Caller(address="198.51.100.7")
Attack = Callable[[Driver, int], None]


def new_logins(driver: Driver, number: int) -> None:
    """Log in with a known password; each login sends a code."""
    del number
    driver.begin_login()


def resends(driver: Driver, number: int) -> None:
    """Start a login and request its code again after a minute."""
    del number
    attempt = driver.begin_login().attempt
    driver.later(61)
    driver.request(ResendCode(attempt=attempt))


def registrations(driver: Driver, number: int) -> None:
    """Register a fake firm, always with the victim's mobile number."""
    requested = registration(admin={"email": f"noen{number}@muffe.example", "mobile": NORAS_MOBILE})
    driver.request(requested.model_copy(update={"caller": FROM}))


def registrations_of_many(driver: Driver, number: int) -> None:
    """Register a firm with a new mobile number each time, from one IP address."""
    admin = {"email": f"noen{number}@muffe.example", "mobile": f"+47999001{number:02d}"}
    driver.request(registration(admin=admin).model_copy(update={"caller": FROM}))


def resets(driver: Driver, number: int) -> None:
    """Request a reset for a new e-mail address each time, from one IP address."""
    email = f"noen{number}@muffe.example"
    requested = AskPasswordReset(email=email, portal="contractor", utility=BERGEN, caller=FROM)
    driver.request(requested)


def new_numbers(driver: Driver, number: int) -> None:
    """Use a stolen session to request a change to a new mobile number each time."""
    request = BeginMobileChange(mobile=f"+47999002{number:02d}")
    driver.request(request, driver.tokens["nora"])


ATTACKS: dict[str, tuple[Attack, int]] = {
    "logins with a known password": (new_logins, 3),
    "resends of codes": (resends, 5),
    "registrations with one number": (registrations, 3),
    "registrations from one address": (registrations_of_many, 20),
    "resets from one address": (resets, 20),
    "new numbers in one session": (new_numbers, 3),
}
"""Each attack, with the maximum number of times it may succeed."""


def repeated(driver: Driver, attack: Attack) -> int:
    """Repeat the attack and return the number of attempts that succeeded."""
    outcomes = [outcome_of(lambda number=number: attack(driver, number)) for number in range(TRIES)]
    assert set(outcomes) <= {"right", "TooManySends"}
    return outcomes.count("right")


@pytest.fixture
def nora(driver: Driver) -> Driver:
    """Test fixture: the service with Nora logged in; further codes count towards her limits."""
    driver.firm("312124718")
    driver.person(orgnr="312124718", mobile=NORAS_MOBILE)
    driver.tokens["nora"] = driver.actor(driver.log_in())
    driver.later(590)
    return driver


@pytest.mark.parametrize("name", ATTACKS)
def test_an_attack_ends_at_its_limit(nora: Driver, name: str) -> None:
    attack, most = ATTACKS[name]
    assert 0 < repeated(nora, attack) <= most


@pytest.mark.parametrize("name", ATTACKS)
def test_attack_would_continue_without_the_send_counter(
    nora: Driver, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sends, "claim", lambda *_: None)
    attack, _ = ATTACKS[name]
    assert repeated(nora, attack) == TRIES


def test_the_daily_budget_fails_closed_for_everybody(
    nora: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Nora's login has already used the daily send limit, which this test sets to one."""
    for name in ("SENDS_DAY", "SENDS_DAY_BEFORE_PASSWORD"):
        monkeypatch.setenv(name, "1")
    identity_settings.cache_clear()
    nora.request(registration().model_copy(update={"caller": FROM}))
    nora.request(BeginMobileChange(mobile="+4799900190"), nora.tokens["nora"])
    requested = registration(admin={"email": "en@muffe.example", "mobile": "+4799900191"})
    for request, actor in (
        (requested, None),
        (SendStepUpCode(), nora.tokens["nora"]),
        (BeginMobileChange(mobile="+4799900192"), nora.tokens["nora"]),
    ):
        refused = nora.refused(request, actor)
        assert isinstance(refused, TooManySends)
    before = len(nora.published("code_issued"))
    assert before == 3


def test_a_refused_send_sends_nothing(nora: Driver) -> None:
    receipt = nora.request(registration().model_copy(update={"caller": FROM}))
    before = len(nora.published("code_issued"))
    for _ in range(5):
        again = ResendRegistrationCode(registration_id=receipt.registration_id, caller=FROM)
        assert isinstance(nora.refused(again), TooManySends)
    assert len(nora.published("code_issued")) == before
