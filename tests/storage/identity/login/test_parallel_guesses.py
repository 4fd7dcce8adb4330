"""Concurrent guessing: at most five guesses are compared, however many arrive together.

The tests detect the race. With the conditional UPDATE in `codes.check` replaced by a
read-modify-write, all 32 guesses are compared and a correct code is used twice. With the same
change in `guards.claim`, all 16 attempts pass. The 500-guess test passes even then, because a login
attempt serialises its guesses.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest
from prometheus_client import REGISTRY

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Refusal
from services.identity.contract.operations.login import CompleteFactor
from services.identity.login.rules import waits
from services.identity.login.store import codes
from services.identity.store import guards, sends
from tests.storage.identity.driver import OPERATIONS, SYSTEM, Driver

AT_ONCE = 16
GUESSES = 500


def compared(purpose: str) -> float:
    return REGISTRY.get_sample_value("identity_codes_compared_total", {"purpose": purpose}) or 0.0


def together(number: int, once: Callable[[], str]) -> Counter[str]:
    """Call `once` `number` times from 16 threads that start together, and count the outcomes."""
    start = threading.Barrier(AT_ONCE)

    def worker(share: int) -> list[str]:
        start.wait()
        return [once() for _ in range(share)]

    shares = [number // AT_ONCE + (n < number % AT_ONCE) for n in range(AT_ONCE)]
    with ThreadPoolExecutor(AT_ONCE) as pool:
        return Counter(outcome for found in pool.map(worker, shares) for outcome in found)


def outcome_of(act: Callable[[], object]) -> str:
    try:
        act()
    except Refusal as refusal:
        return refusal.code
    return "right"


def test_of_500_guesses_at_one_login_at_most_five_are_compared(driver: Driver) -> None:
    driver.firm()
    driver.person()
    step = driver.begin_login()
    wrong = CompleteFactor(
        attempt=step.attempt, method="sms", code=driver.other_than(driver.code())
    )
    before = compared("login")
    outcomes = together(GUESSES, lambda: outcome_of(lambda: driver.request(wrong)))
    assert compared("login") - before == outcomes["WrongCode"] <= 5
    assert outcomes["WrongCode"] + outcomes["TooManyTries"] + outcomes["CodeExpired"] == GUESSES


@pytest.mark.parametrize("round", range(3))
def test_code_check_alone_limits_concurrent_guesses_to_five(driver: Driver, round: int) -> None:
    with begin(SYSTEM) as work:
        codes.save(work.session, "login", "attempt", "123456", work.now)

    def guess() -> None:
        with begin(SYSTEM) as work:
            codes.check(work.session, "login", "attempt", "654321", work.now)

    before = compared("login")
    outcomes = together(32, lambda: outcome_of(guess))
    assert outcomes == {"WrongCode": 5, "CodeExpired": 27}
    assert compared("login") - before == 5


def test_correct_code_is_accepted_once_under_concurrency(driver: Driver) -> None:
    with begin(SYSTEM) as work:
        codes.save(work.session, "login", "attempt", "123456", work.now)

    def use() -> None:
        with begin(SYSTEM) as work:
            codes.check(work.session, "login", "attempt", "123456", work.now)

    assert together(32, lambda: outcome_of(use)) == {"right": 1, "CodeExpired": 31}


def test_concurrent_attempts_on_one_account_are_all_counted(driver: Driver) -> None:
    def claim() -> str:
        with begin(SYSTEM) as work:
            return str(guards.claim(work.session, "sms:nora", work.now) is not None)

    outcomes = together(AT_ONCE, claim)
    assert outcomes["True"] == waits.FREE_FAILURES + 1


def test_concurrent_sends_to_one_number_stay_within_the_limit(driver: Driver) -> None:
    """This test fails without the advisory lock."""
    three = [sends.Limit(3, timedelta(minutes=10))]

    def send() -> None:
        with begin(SYSTEM) as work:
            sends.claim(work.session, "number:one", three, work.now)

    outcomes = together(AT_ONCE, lambda: outcome_of(send))
    assert outcomes == {"right": 3, "TooManySends": AT_ONCE - 3}


def test_a_second_request_for_one_login_is_refused_without_waiting(driver, nora):
    login = CompleteFactor(attempt=driver.begin_login().attempt, method="sms", code=driver.code())
    with begin(Actor()) as work:
        OPERATIONS[login.operation()](login, work)
        refusal = driver.refused(login)
    assert (refusal.code, refusal.retry_after) == ("TooManyTries", 1)
