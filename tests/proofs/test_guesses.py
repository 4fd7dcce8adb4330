"""Parallel second-factor attacks: 500 guesses and 200 TOTP replays over 50 connections.

The number of comparisons is read from identity's metric, not inferred from the responses.
"""

from __future__ import annotations

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from itertools import repeat

import pyotp

from deploy.local.description import Description
from services.chassis import clock
from tests.journeys.accounts import Account, new_account
from tests.journeys.test_traces_left import counted
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support.waiting import until

CONNECTIONS, GUESSES, USES = 50, 500, 200
COMPARED = "identity_codes_compared_total"


def begun(testbed: Description, account: Account) -> dict[str, str]:
    """Return the cookies of a login that has passed the password step."""
    with Visitor(testbed) as visitor:
        visitor.post("/sessions", {"email": account.email, "password": PASSWORD})
        return dict(visitor.cookies)


def sent(testbed: Description, cookies: dict[str, str], method: str, codes: list[str]) -> list[str]:
    """Submit the codes sequentially on one connection and return each outcome."""
    outcomes = []
    with Visitor(testbed) as visitor:
        for code in codes:
            visitor.cookies = dict(cookies)
            body = {"method": method, "code": code}
            answer = visitor.request("POST", "/sessions/current/factor", json=body)
            outcomes.append("right" if answer.is_success else str(answer.json()["code"]))
    return outcomes


def over_connections(
    testbed: Description, cookies: dict[str, str], method: str, codes: list[str]
) -> Counter[str]:
    """Submit the codes over 50 connections and count the outcomes."""
    dealt = [codes[n::CONNECTIONS] for n in range(CONNECTIONS)]
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        found = pool.map(sent, repeat(testbed), repeat(cookies), repeat(method), dealt)
        return Counter(outcome for outcomes in found for outcome in outcomes)


def test_of_500_guesses_over_50_connections_at_most_five_are_compared(testbed: Description) -> None:
    cookies = begun(testbed, new_account(testbed))
    before = counted(testbed, "identity", COMPARED)
    guesses = [f"{number:06d}" for number in range(GUESSES)]
    outcomes = over_connections(testbed, cookies, "sms", guesses)
    assert sum(outcomes.values()) == GUESSES
    assert counted(testbed, "identity", COMPARED) - before == outcomes["WrongCode"] <= 5
    assert outcomes["right"] == 0


def test_of_200_uses_of_one_app_code_at_once_one_succeeds(testbed: Description) -> None:
    account = new_account(testbed)
    with Visitor(testbed) as owner:
        owner.log_in(account.email, account.mobile)
        app = pyotp.TOTP(owner.post("/me/totp")["secret"])
        until(lambda: clock.now().timestamp() % 30 < 20, within=11, what="a code that lasts")
        owner.post("/me/totp/confirm", {"code": app.generate_otp(step() - 1)})
    cookies = begun(testbed, account)
    outcomes = over_connections(testbed, cookies, "totp", [app.generate_otp(step())] * USES)
    assert outcomes["right"] == 1, outcomes
    assert sum(outcomes.values()) == USES


def step() -> int:
    """Return the current 30-second TOTP time step."""
    return int(clock.now().timestamp()) // 30
