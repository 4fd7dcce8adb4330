"""Login with password and SMS code, and the limits on guessing."""

from __future__ import annotations

from datetime import timedelta

import pytest
from sqlalchemy import text, update

from services.chassis import ids
from services.chassis.db.transaction import begin
from services.chassis.messages import InvalidRequest, Refusal
from services.identity.accounts.sweeps import erase_due
from services.identity.contract.errors import (
    CodeExpired,
    LoginExpired,
    TooManySends,
    TooManyTries,
    UnknownUtility,
    WrongCode,
    WrongLogin,
)
from services.identity.contract.operations.login import BeginLogin, CompleteFactor, ResendCode
from services.identity.contract.operations.users import LockUser
from services.identity.contract.types.enums import Portal
from services.identity.login.store import codes
from services.identity.model.limits import Guard
from services.identity.settings import identity_settings
from services.identity.store import guards, people
from services.identity.store.hashing import hash_password
from tests.storage.identity.driver import BERGEN, NORA, NORAS_MOBILE, PASSWORD, SYSTEM, Driver
from tests.storage.identity.invited import PER, PERS_MOBILE

WRONG = "feil-passord"


@pytest.fixture
def nora(driver: Driver) -> str:
    """The id of Nora, the administrator of an approved firm."""
    driver.firm()
    return driver.person()


def guess(email: str = NORA, password: str = WRONG, portal: Portal = "contractor") -> BeginLogin:
    return BeginLogin(email=email, password=password, portal=portal, utility=BERGEN)


def test_two_factors_open_a_session(driver: Driver, nora: str) -> None:
    step = driver.begin_login()
    assert (step.next, step.methods, step.hint) == ("factor", ["sms"], "*** ** 001")
    opened = driver.request(CompleteFactor(attempt=step.attempt, method="sms", code=driver.code()))
    assert opened.person.person_id == nora
    assert opened.person.firm_id == opened.person.firms[0].firm_id
    assert opened.idle_seconds == 1800
    [reported] = driver.recorded("session_opened.v1")
    assert reported["method"] == "sms"


def test_client_chosen_attempt_id_survives_a_lost_response(driver: Driver, nora: str) -> None:
    named = ids.secret()
    driver.request(guess(password=PASSWORD).model_copy(update={"attempt": named}))
    opened = driver.request(CompleteFactor(attempt=named, method="sms", code=driver.code()))
    assert opened.person.person_id == nora


def test_email_address_is_case_insensitive(driver: Driver, nora: str) -> None:
    assert driver.begin_login(email=NORA.upper()).next == "factor"


def test_all_login_failures_get_the_same_response(driver: Driver, nora: str) -> None:
    driver.person(
        "saks@vann.example", orgnr=None, mobile="+4799900003", staff_roles=("caseworker",)
    )
    refused = [
        driver.refused(guess("ukjent@muffe.example")),
        driver.refused(guess()),
        driver.refused(guess(portal="operator", password="vann-og-avlop-2026")),
        driver.refused(guess("saks@vann.example", password="vann-og-avlop-2026")),
    ]
    for _ in range(12):
        refused.append(driver.refused(guess()))
    refused.append(driver.refused(guess(password="vann-og-avlop-2026")))
    assert {type(refusal) for refusal in refused} == {WrongLogin}
    assert len({str(refusal.on_the_wire()) for refusal in refused}) == 1
    assert driver.published("code_issued") == []


def test_an_unknown_address_costs_the_same_comparison(
    driver: Driver, monkeypatch: pytest.MonkeyPatch
) -> None:
    compared: list[bool] = []

    def counting(kept: str | None, password: str) -> bool:
        compared.append(kept is None)
        return False

    monkeypatch.setattr("services.identity.store.hashing.matches", counting)
    driver.refused(guess("ukjent@muffe.example"))
    assert compared == [True]
    assert driver.count("guard") == 1
    assert len(driver.recorded("login_refused.unknown")) == 1


def test_lockout_expires_automatically(driver: Driver, nora: str) -> None:
    for _ in range(5):
        driver.refused(guess())
    right = guess(password="vann-og-avlop-2026")
    assert isinstance(driver.refused(right), WrongLogin)
    driver.later(31)
    assert driver.request(right).next == "factor"
    whys = [entry["why"] for entry in driver.recorded("login_refused.v1")]
    assert whys == ["password"] * 5 + ["locked"]


def test_failures_are_limited_to_ten_an_hour(driver: Driver, nora: str) -> None:
    for _ in range(10):
        driver.refused(guess())
        driver.later(200)
    right = guess(password="vann-og-avlop-2026")
    assert isinstance(driver.refused(right), WrongLogin)
    driver.later(1801)
    assert driver.request(right).next == "factor"


def test_hundred_consecutive_failures_disable_the_factor(driver: Driver, nora: str) -> None:
    step = driver.begin_login()
    with_guard(driver, nora, in_row=99)
    wrong = CompleteFactor(
        attempt=step.attempt, method="sms", code=driver.other_than(driver.code())
    )
    assert isinstance(driver.refused(wrong), WrongCode)
    driver.later(901)
    again = driver.begin_login()
    right = CompleteFactor(attempt=again.attempt, method="sms", code=driver.code())
    refused = driver.refused(right)
    assert isinstance(refused, TooManyTries)
    assert refused.retry_after == 24 * 3600
    driver.later(91 * 24 * 3600)
    with begin(SYSTEM) as work:
        erase_due(work)
    late = CompleteFactor(attempt=driver.begin_login().attempt, method="sms", code=driver.code())
    assert isinstance(driver.refused(late), TooManyTries), "no time of quiet opens it"


def with_guard(driver: Driver, person_id: str, *, in_row: int) -> None:
    """Simulate `in_row` consecutive code failures in the distant past."""
    with begin(SYSTEM) as work:
        guards.claim(work.session, guards.code_subject(person_id), work.now)
        work.session.execute(update(Guard).values(in_row=in_row, in_window=0, not_before=work.now))


def test_code_allows_five_checks_and_resending_does_not_reset_failures(
    driver: Driver, nora: str
) -> None:
    step = driver.begin_login()
    for _ in range(5):
        wrong = CompleteFactor(
            attempt=step.attempt, method="sms", code=driver.other_than(driver.code())
        )
        assert isinstance(driver.refused(wrong), WrongCode)
    driver.later(61)
    void = CompleteFactor(attempt=step.attempt, method="sms", code=driver.code())
    assert isinstance(driver.refused(void), CodeExpired)

    driver.request(ResendCode(attempt=step.attempt))
    wrong = CompleteFactor(
        attempt=step.attempt, method="sms", code=driver.other_than(driver.code())
    )
    assert isinstance(driver.refused(wrong), WrongCode)
    right = CompleteFactor(attempt=step.attempt, method="sms", code=driver.code())
    refused = driver.refused(right)
    assert isinstance(refused, TooManyTries)
    assert 55 <= (refused.retry_after or 0) <= 61
    driver.later(62)
    assert driver.request(right).secret


def test_a_code_opens_one_session_only(driver: Driver, nora: str) -> None:
    step = driver.begin_login()
    right = CompleteFactor(attempt=step.attempt, method="sms", code=driver.code())
    driver.request(right)
    assert isinstance(driver.refused(right), LoginExpired)


def test_code_is_bound_to_its_attempt(driver: Driver, nora: str) -> None:
    first = driver.begin_login()
    code = driver.code()
    second = driver.begin_login()
    if code != driver.code():
        elsewhere = CompleteFactor(attempt=second.attempt, method="sms", code=code)
        assert isinstance(driver.refused(elsewhere), WrongCode)
    assert driver.request(CompleteFactor(attempt=first.attempt, method="sms", code=code)).secret


def test_code_expires_in_five_minutes_and_attempt_in_fifteen(driver: Driver, nora: str) -> None:
    step = driver.begin_login()
    right = CompleteFactor(attempt=step.attempt, method="sms", code=driver.code())
    driver.later(301)
    assert isinstance(driver.refused(right), CodeExpired)
    driver.later(600)
    assert isinstance(driver.refused(right), LoginExpired)
    assert isinstance(driver.refused(ResendCode(attempt=step.attempt)), LoginExpired)


def test_unknown_attempt_and_unconfigured_method_are_rejected(driver: Driver, nora: str) -> None:
    outsider = CompleteFactor(attempt="x" * 43, method="sms", code="123456")
    assert isinstance(driver.refused(outsider), LoginExpired)
    step = driver.begin_login()
    refused = driver.refused(CompleteFactor(attempt=step.attempt, method="totp", code="123456"))
    assert isinstance(refused, InvalidRequest)
    assert [(e.field, e.code) for e in refused.errors] == [("method", "not_set_up")]


def test_resends_are_limited_to_one_a_minute_and_three_in_ten_minutes(
    driver: Driver, nora: str
) -> None:
    step = driver.begin_login()
    assert isinstance(driver.refused(ResendCode(attempt=step.attempt)), TooManySends)
    for _ in range(2):
        driver.later(61)
        driver.request(ResendCode(attempt=step.attempt))
    driver.later(61)
    assert isinstance(driver.refused(ResendCode(attempt=step.attempt)), TooManySends)
    with pytest.raises(Refusal) as refused:
        driver.begin_login()
    assert isinstance(refused.value, TooManySends)


def test_the_daily_budget_fails_closed(
    driver: Driver, nora: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SENDS_DAY", "1")
    identity_settings.cache_clear()
    driver.begin_login()
    driver.later(3600)
    with pytest.raises(TooManySends):
        driver.begin_login()


def test_only_norwegian_numbers_are_sent_to(driver: Driver, nora: str) -> None:

    with begin(SYSTEM) as work:
        people.lock(work.session, nora).mobile = "+4591234567"
    with pytest.raises(InvalidRequest):
        driver.begin_login()


def test_an_unknown_utility_is_refused(driver: Driver) -> None:
    somewhere = BeginLogin(email=NORA, password="x", portal="contractor", utility="atlantis")
    assert isinstance(driver.refused(somewhere), UnknownUtility)


def test_a_password_is_hashed_as_owasp_advises() -> None:
    assert hash_password("vann-og-avlop-2026").startswith("$argon2id$v=19$m=47104,t=1,p=1$")


def test_secrets_are_never_stored_or_published_in_plain_text(driver: Driver, nora: str) -> None:

    step = driver.begin_login()
    code = driver.code()
    opened = driver.request(CompleteFactor(attempt=step.attempt, method="sms", code=code))
    tables = ("login_attempt", "one_time_code", "login_session", "outbox", "audit", "person")
    with begin(SYSTEM) as work:
        kept = " ".join(
            str(row)
            for table in tables
            for row in work.session.execute(text(f"SELECT * FROM {table}"))  # noqa: S608 - named above
        )
    for secret in (step.attempt, opened.secret, "vann-og-avlop-2026", f"'{code}'"):
        assert secret not in kept
    assert "$argon2id$" in kept
    assert NORAS_MOBILE in kept


def test_concurrent_logins_have_separate_codes_and_resend_timers(driver: Driver, nora: str) -> None:
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    hers = driver.begin_login().attempt
    driver.later(61)
    his = driver.begin_login(PER).attempt
    assert isinstance(driver.refused(ResendCode(attempt=his)), TooManySends)
    driver.request(ResendCode(attempt=hers))
    for attempt, mobile in ((hers, NORAS_MOBILE), (his, PERS_MOBILE)):
        assert driver.request(
            CompleteFactor(attempt=attempt, method="sms", code=driver.code(mobile))
        )


def test_locking_a_user_does_not_affect_colleagues(driver: Driver, nora: str) -> None:
    per = driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    driver.person(
        "saks@vann.example", orgnr=None, mobile="+4799900003", staff_roles=("caseworker",)
    )
    hers = driver.begin_login().attempt
    driver.request(LockUser(person_id=per, firm_id=driver.firm()), driver.registrar())
    assert driver.request(CompleteFactor(attempt=hers, method="sms", code=driver.code()))
    assert isinstance(driver.refused(guess("saks@vann.example", PASSWORD)), WrongLogin)


def test_the_tenth_failure_blocks_for_the_rest_of_the_hour(driver: Driver) -> None:
    with begin(SYSTEM) as work:
        for minute in (0, 0, 0, 0, 0, 1, 2, 4, 8, 16):
            assert guards.claim(work.session, "nora", work.now + timedelta(minutes=minute))
        almost = work.now + timedelta(minutes=59)
        assert guards.claim(work.session, "nora", almost) is None
        assert guards.seconds_left(work.session, "nora", almost) == pytest.approx(60, abs=1)
        assert guards.claim(work.session, "nora", work.now + timedelta(minutes=60))


def test_an_account_without_a_password_rejects_the_dummy_password(
    driver: Driver, nora: str
) -> None:
    """The `driver` fixture makes the dummy hash from "nobody"."""
    with begin(SYSTEM) as work:
        people.lock(work.session, nora).password = None
    assert isinstance(driver.refused(guess(password="nobody")), WrongLogin)


def test_a_code_belongs_to_one_purpose(driver: Driver) -> None:
    with begin(SYSTEM) as work:
        codes.save(work.session, "login", "attempt", "111111", work.now)
        assert codes.issued_at(work.session, "enrolment", "attempt") is None
        codes.save(work.session, "enrolment", "attempt", "222222", work.now)
        codes.check(work.session, "login", "attempt", "111111", work.now)
        codes.check(work.session, "enrolment", "attempt", "222222", work.now)
        with pytest.raises(CodeExpired):
            codes.check(work.session, "login", "attempt", "111111", work.now)
