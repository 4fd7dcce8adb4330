"""TOTP: set-up is confirmed by a first code, and each time step is accepted once, in order."""

from __future__ import annotations

from collections import Counter

import pyotp
import pytest
from sqlalchemy import select, update

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, InvalidRequest
from services.identity.contract.errors import (
    FactorExists,
    FactorNotFound,
    LastFactor,
    StepUpNeeded,
    TooManyTries,
    WrongCode,
)
from services.identity.contract.operations.factors import (
    BeginTotp,
    ConfirmTotp,
    GetFactors,
    RemoveTotp,
)
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.operations.step_up import StepUp
from services.identity.login.model.factors import Totp
from services.identity.login.rules.totp import step_at
from services.identity.login.store import at_rest, totps
from services.identity.model.people import Person
from services.identity.settings import identity_settings
from tests.storage.identity.driver import NORA, NORAS_MOBILE, SYSTEM, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE
from tests.storage.identity.login.test_parallel_guesses import compared, outcome_of, together


@pytest.fixture
def app(driver: Driver, nora: Actor) -> pyotp.TOTP:
    """Nora's confirmed authenticator app."""
    made = pyotp.TOTP(driver.request(BeginTotp(), nora).secret)
    driver.request(ConfirmTotp(code=code_of(made)), nora)
    driver.later(30)
    return made


def by_app(driver: Driver, code: str) -> CompleteFactor:
    return CompleteFactor(attempt=driver.begin_login().attempt, method="totp", code=code)


def code_of(app: pyotp.TOTP, steps: int = 0) -> str:
    """Return the app's code for the current time step plus `steps`."""
    return app.generate_otp(step_at(clock.now()) + steps)


def at_the_start_of_a_step(driver: Driver) -> None:
    """Advance the clock to just after the start of a later 30-second step."""
    driver.later(120)
    driver.later(30.5 - clock.now().timestamp() % 30)


def wrong_for(app: pyotp.TOTP) -> str:
    near = {code_of(app, n) for n in (-2, -1, 0, 1)}
    return next(guess for guess in ("000000", "111111", "222222", "333333") if guess not in near)


def test_totp_is_inactive_until_confirmed(driver: Driver, nora: Actor) -> None:
    begun = driver.request(BeginTotp(), nora)
    assert len(begun.secret) == 32
    assert begun.uri.startswith("otpauth://totp/")
    assert driver.request(GetFactors(), nora).totp_since is None
    assert driver.begin_login().methods == ["sms"]
    code = code_of(pyotp.TOTP(begun.secret))
    assert isinstance(driver.refused(by_app(driver, code)), InvalidRequest)
    wrong = ConfirmTotp(code=wrong_for(pyotp.TOTP(begun.secret)))
    assert isinstance(driver.refused(wrong, nora), WrongCode)


def test_a_reload_while_setting_up_shows_the_same_key(driver: Driver, nora: Actor) -> None:
    first = driver.request(BeginTotp(), nora)
    assert driver.request(BeginTotp(), nora) == first
    with begin(SYSTEM) as work:
        work.session.execute(update(Totp).values(begun_at=work.now.replace(year=2020)))
    assert driver.request(BeginTotp(), nora).secret != first.secret


def test_totp_logs_in_and_set_up_notifies_the_owner(
    driver: Driver, nora: Actor, app: pyotp.TOTP
) -> None:
    assert driver.begin_login().methods == ["sms", "totp"]
    opened = driver.request(by_app(driver, code_of(app)))
    assert opened.person.email == NORA
    assert driver.recorded("session_opened.v1")[-1]["method"] == "totp"
    [reported] = driver.published("factor_changed")
    assert (reported["change"], reported["email"]) == ("totp_added", NORA)
    assert isinstance(driver.refused(BeginTotp(), nora), FactorExists)


def test_an_app_is_moved_only_when_the_new_one_is_confirmed(driver, nora, app) -> None:
    new = pyotp.TOTP(driver.request(BeginTotp(replace=True), nora).secret)
    assert isinstance(driver.refused(by_app(driver, code_of(new))), WrongCode)
    assert isinstance(driver.refused(ConfirmTotp(code=code_of(app)), nora), WrongCode)
    driver.request(by_app(driver, code_of(app)))

    used = code_of(new)
    driver.request(ConfirmTotp(code=used), nora)
    assert isinstance(driver.refused(by_app(driver, used)), WrongCode)
    driver.later(30)
    assert isinstance(driver.refused(by_app(driver, code_of(app))), WrongCode)
    assert driver.request(by_app(driver, code_of(new))).person.email == NORA


def test_setting_it_up_ends_the_other_sessions(driver: Driver, nora: Actor) -> None:
    other = driver.log_in()
    made = pyotp.TOTP(driver.request(BeginTotp(), nora).secret)
    driver.request(ConfirmTotp(code=code_of(made)), nora)
    ended = [reported["session_id"] for reported in driver.published("session_ended")]
    assert ended == [other.session_id]
    assert driver.refused(CheckSession(secret=other.secret, portal="contractor"))


def test_confirmation_code_and_used_codes_are_rejected(driver: Driver, nora: Actor) -> None:
    made = pyotp.TOTP(driver.request(BeginTotp(), nora).secret)
    code = code_of(made)
    driver.request(ConfirmTotp(code=code), nora)
    assert isinstance(driver.refused(by_app(driver, code)), WrongCode)


def test_only_the_current_and_previous_code_are_accepted(driver: Driver, app: pyotp.TOTP) -> None:
    at_the_start_of_a_step(driver)
    for steps_away in (-2, 1):
        refused = driver.refused(by_app(driver, code_of(app, steps_away)))
        assert isinstance(refused, WrongCode)
    assert driver.request(by_app(driver, code_of(app, -1)))


def a_then_b_then_a(driver: Driver, app: pyotp.TOTP) -> str:
    """Use an older code, a newer code and the older one again; return the last outcome."""
    at_the_start_of_a_step(driver)
    older, newer = code_of(app, -1), code_of(app)
    driver.request(by_app(driver, older))
    driver.request(by_app(driver, newer))
    return outcome_of(lambda: driver.request(by_app(driver, older)))


def test_older_code_cannot_be_replayed_after_a_newer_one(driver: Driver, app: pyotp.TOTP) -> None:
    assert a_then_b_then_a(driver, app) == "WrongCode"


def test_replay_would_work_if_only_the_last_code_were_stored(
    driver: Driver, app: pyotp.TOTP, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control: replaces the monotonic step check with a last-code check."""
    last: dict[str, str] = {}

    def remembering(session: object, person_id: str, code: str, at: object) -> None:
        if last.get(person_id) == code:
            raise WrongCode
        last[person_id] = code

    monkeypatch.setattr(totps, "use", remembering)
    assert a_then_b_then_a(driver, app) == "right"


def test_of_200_uses_of_one_code_at_once_one_succeeds(
    driver: Driver, nora: Actor, app: pyotp.TOTP
) -> None:
    """Calls the step check directly. A read-modify-write version accepts several uses."""
    code = code_of(app)

    def use() -> None:
        with begin(SYSTEM) as work:
            totps.use(work.session, nora.user_id, code, work.now)

    outcomes = together(200, lambda: outcome_of(use))
    assert outcomes == Counter({"right": 1, "WrongCode": 199})


def test_read_then_write_lets_one_code_through_several_times(
    driver: Driver, nora: Actor, app: pyotp.TOTP, monkeypatch: pytest.MonkeyPatch
) -> None:
    step = step_at(clock.now())

    def use() -> None:
        with begin(SYSTEM) as work:
            read = select(Totp.last_step).where(Totp.person_id == nora.user_id)
            if work.session.execute(read).scalar_one() >= step:
                raise WrongCode
            work.session.execute(update(Totp).values(last_step=step))

    most = 0
    for _ in range(10):
        with begin(SYSTEM) as work:
            work.session.execute(update(Totp).values(last_step=0))
        most = max(most, together(32, lambda: outcome_of(use))["right"])
        if most > 1:
            break
    assert most > 1


def test_of_200_logins_with_one_code_at_once_one_opens(driver: Driver, app: pyotp.TOTP) -> None:
    wanted = by_app(driver, code_of(app))
    before = compared("totp")
    outcomes = together(200, lambda: outcome_of(lambda: driver.request(wanted)))
    assert outcomes["right"] == 1
    assert compared("totp") - before == 1
    assert sum(outcomes.values()) == 200


def test_failures_count_together_with_those_of_other_codes(driver: Driver, app: pyotp.TOTP) -> None:
    step = driver.begin_login()
    for method, guess in (("totp", wrong_for(app)), ("sms", driver.other_than(driver.code()))) * 2:
        refused = CompleteFactor.model_validate(
            {"attempt": step.attempt, "method": method, "code": guess}
        )
        assert isinstance(driver.refused(refused), WrongCode)
    fifth = CompleteFactor(attempt=step.attempt, method="totp", code=wrong_for(app))
    assert isinstance(driver.refused(fifth), WrongCode)
    right = CompleteFactor(attempt=step.attempt, method="totp", code=code_of(app))
    assert isinstance(driver.refused(right), TooManyTries)


def test_totp_can_be_removed(driver: Driver, nora: Actor, app: pyotp.TOTP) -> None:
    driver.request(RemoveTotp(), nora)
    assert driver.begin_login().methods == ["sms"]
    assert driver.published("factor_changed")[-1]["change"] == "totp_removed"
    assert isinstance(driver.refused(RemoveTotp(), nora), FactorNotFound)
    assert isinstance(driver.refused(ConfirmTotp(code="123456"), nora), FactorNotFound)


def test_last_second_factor_cannot_be_removed(driver: Driver, nora: Actor, app: pyotp.TOTP) -> None:
    with begin(SYSTEM) as work:
        work.session.execute(update(Person).values(mobile=None))
    assert isinstance(driver.refused(RemoveTotp(), nora), LastFactor)
    step = driver.begin_login()
    assert (step.next, step.methods) == ("factor", ["totp"])


def test_stale_session_must_step_up_first(driver: Driver, nora: Actor) -> None:
    driver.later(601)
    for request in (BeginTotp(), ConfirmTotp(code="123456"), RemoveTotp()):
        assert isinstance(driver.refused(request, nora), StepUpNeeded)


def test_stored_secret_is_encrypted_per_owner_and_keys_can_rotate(
    driver: Driver, nora: Actor, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = driver.request(BeginTotp(), nora).secret
    with begin(SYSTEM) as work:
        kept = work.session.scalars(select(Totp.sealed_key)).one()
    assert key not in kept
    with pytest.raises(at_rest.DecryptionError):
        at_rest.decrypt("somebody else", kept)
    old = identity_settings().factor_keys[0]
    for keys, readable in ((f"{'ab' * 32},{old}", True), ("ab" * 32, False)):
        monkeypatch.setenv("FACTOR_KEYS", keys)
        identity_settings.cache_clear()
        if readable:
            assert at_rest.decrypt(nora.user_id, kept) == key
        else:
            with pytest.raises(at_rest.DecryptionError):
                at_rest.decrypt(nora.user_id, kept)


def test_sms_limit_does_not_block_totp_login(driver: Driver, app: pyotp.TOTP) -> None:
    for _ in range(4):
        step = driver.begin_login()
    assert (
        len(
            [
                1
                for reported in driver.published("code_issued")
                if reported["mobile"] == NORAS_MOBILE
            ]
        )
        == 3
    )
    wanted = CompleteFactor(attempt=step.attempt, method="totp", code=code_of(app))
    assert driver.request(wanted).secret


def test_an_app_is_used_and_removed_without_touching_a_colleagues(
    driver: Driver, nora: Actor, app: pyotp.TOTP
) -> None:
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    per = driver.actor(driver.log_in(PER, PERS_MOBILE))
    assert driver.request(GetFactors(), per).methods == ["sms"]
    his = pyotp.TOTP(driver.request(BeginTotp(), per).secret)
    assert isinstance(driver.refused(RemoveTotp(), per), FactorNotFound), "it is not set up yet"
    driver.request(ConfirmTotp(code=code_of(his)), per)
    driver.later(30)
    driver.request(by_app(driver, code_of(app)))
    driver.request(RemoveTotp(), nora)
    attempt = driver.begin_login(PER).attempt
    assert driver.request(CompleteFactor(attempt=attempt, method="totp", code=code_of(his))).secret


def test_a_replacement_key_lasts_fifteen_minutes(driver, nora, app) -> None:
    secret = driver.request(BeginTotp(replace=True), nora).secret
    driver.later(14 * 60)
    driver.request(StepUp(method="totp", code=code_of(app)), nora)
    assert driver.request(BeginTotp(replace=True), nora).secret == secret
    driver.later(61)
    late = ConfirmTotp(code=code_of(pyotp.TOTP(secret)))
    assert isinstance(driver.refused(late, nora), FactorNotFound)
    assert driver.request(BeginTotp(replace=True), nora).secret != secret


def test_an_app_is_not_found_after_the_sites_key_is_lost(driver, app, monkeypatch):
    monkeypatch.setenv("FACTOR_KEYS", "ab" * 32)
    identity_settings.cache_clear()
    with pytest.raises(FactorNotFound):
        driver.request(by_app(driver, code_of(app)))
