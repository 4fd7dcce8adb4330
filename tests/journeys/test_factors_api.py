"""Second factors over HTTP: enrolment, login, step-up, recovery and stolen passwords."""

from __future__ import annotations

import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from statistics import median

import httpx
import pyotp
import pytest

from deploy.local.description import Description
from services.chassis import clock
from tests.journeys.accounts import Account, new_account
from tests.journeys.conftest import NewClient
from tests.journeys.phones import Phones
from tests.journeys.visitor import PASSWORD, Visitor
from tests.support.authenticator import Authenticator

NEW_PASSWORD = "kumlokk-og-rist-88"
UNSEEN = ("date", "x-request-id", "set-cookie")


@pytest.fixture
def nora(testbed: Description) -> Account:
    """Create a user of an approved firm whose only second factor is SMS."""
    return new_account(testbed)


@pytest.fixture
def hers(new_client: NewClient, nora: Account) -> Visitor:
    """Return a client logged in as Nora."""
    visitor = new_client()
    visitor.log_in_anew(nora.email, nora.mobile)
    return visitor


def with_password(visitor: Visitor, account: Account, password: str = PASSWORD) -> list[str]:
    """Submit the password and return the second-factor methods on offer."""
    step = visitor.post("/sessions", {"email": account.email, "password": password})
    return list(step["methods"])


def by(visitor: Visitor, method: str, code: str) -> tuple[int, str]:
    answer = visitor.request(
        "POST", "/sessions/current/factor", json={"method": method, "code": code}
    )
    return answer.status_code, answer.json().get("code", "")


def test_login_with_totp_passkey_and_recovery_code(
    hers: Visitor, nora: Account, new_client: NewClient, testbed: Description
) -> None:
    begun = hers.post("/me/totp")
    app = pyotp.TOTP(begun["secret"])
    used = app.at(clock.now())
    hers.post("/me/totp/confirm", {"code": used})
    phone = Authenticator(origin=testbed.base_url, rp_id="localhost")
    options = hers.post("/me/passkeys/options")["public_key"]
    row = hers.post("/me/passkeys", {"name": "Telefon", "credential": phone.make(options)})
    codes = hers.post("/me/recovery-codes")["codes"]
    factors = hers.get("/me/factors")
    assert factors["methods"] == ["sms", "passkey", "totp", "recovery"]
    assert factors["recovery_left"] == 10

    visitor = new_client()
    assert with_password(visitor, nora) == factors["methods"]
    assert by(visitor, "totp", used) == (422, "WrongCode")
    options = visitor.post("/sessions/current/factor/options")["public_key"]
    assert by(visitor, "passkey", phone.sign(options))[0] == 200
    assert visitor.get("/me")["email"] == nora.email
    renamed = hers.request_json(
        "PATCH", f"/me/passkeys/{row['passkey_id']}", json={"name": "Gammel"}
    )
    assert renamed["name"] == "Gammel"

    client = new_client()
    with_password(client, nora)
    body = {"method": "recovery", "code": codes[0], "token": True}
    assert client.post("/sessions/current/factor", body)["access_token"]
    hers.request_json("DELETE", f"/me/passkeys/{row['passkey_id']}")
    hers.request_json("DELETE", "/me/totp")
    tags = [event["tag"] for event in hers.get("/me/security-events")["items"]]
    assert tags[:2] == ["totp_removed", "passkey_removed"]
    assert {"recovery_code_used", "passkey_added", "device_seen", "login_refused"} <= {*tags}


def test_a_step_up_rotates_the_session(hers: Visitor, nora: Account, phones: Phones) -> None:
    before = dict(hers.cookies)
    with phones.code_to(nora.mobile) as code:
        hers.post("/sessions/current/step-up/code")
    wrong = f"{(int(code()) + 1) % 10**6:06d}"
    refused = hers.refused(
        "POST", "/sessions/current/step-up", json={"method": "sms", "code": wrong}
    )
    assert refused == (422, "WrongCode")
    hers.post("/sessions/current/step-up", {"method": "sms", "code": code()})
    assert hers.cookies["__Host-session"] != before["__Host-session"]
    assert hers.cookies["__Host-csrf"] != before["__Host-csrf"]
    assert hers.get("/me")["email"] == nora.email
    hers.cookies = before
    assert hers.refused("GET", "/me") == (401, "SignInNeeded")


def test_changing_password_or_number_ends_other_sessions(
    hers: Visitor, nora: Account, new_client: NewClient, phones: Phones
) -> None:
    other = new_client()
    other.log_in_anew(nora.email, nora.mobile)
    changed = {"current": PASSWORD, "password": NEW_PASSWORD}
    weak = hers.refused("POST", "/me/password", json={**changed, "password": "passord123"})
    assert weak == (422, "WeakPassword")
    seen = phones.ids(nora.email)
    hers.post("/me/password", changed)
    phones.next_to(nora.email, seen, holding="nytt passord")
    new = nora.another_mobile()
    with phones.code_to(new) as code:
        hers.post("/me/mobile", {"mobile": new})
    reported = phones.ids(nora.mobile), phones.ids(nora.email)
    hers.post("/me/mobile/confirm", {"code": code()})
    phones.next_to(nora.mobile, reported[0], holding="Mobilnummeret")
    phones.next_to(nora.email, reported[1], holding="mobilnummer")
    assert hers.refused("POST", "/me/totp") == (409, "OnHold")
    assert other.refused("GET", "/me") == (401, "SignInNeeded")
    other.log_in_anew(nora.email, new, NEW_PASSWORD)
    hers.request_json("DELETE", "/sessions")
    assert hers.refused("GET", "/me") == (401, "SignInNeeded")


def test_password_reset(nora: Account, new_client: NewClient, phones: Phones) -> None:
    visitor = new_client()
    seen = phones.ids(nora.email)
    visitor.post("/password-resets", {"email": nora.email})
    token = phones.link_to(nora.email, seen).rsplit("kode=", 1)[1]
    path = f"/password-resets/{token}"
    weak = visitor.refused("POST", path, json={"password": "kort"})
    assert weak == (422, "WeakPassword")
    answer = visitor.request("POST", path, json={"password": NEW_PASSWORD})
    assert (answer.status_code, answer.content, answer.headers.get_list("set-cookie")) == (
        204,
        b"",
        [],
    )
    assert visitor.refused("GET", "/me")[0] == 401
    again = visitor.refused("POST", path, json={"password": NEW_PASSWORD})
    assert again == (422, "LinkExpired")
    assert with_password(visitor, nora, NEW_PASSWORD) == ["sms"]


def seen_from_outside(answer: httpx.Response) -> tuple[int, bytes, dict[str, str]]:
    """Return the status, body and headers, without values that vary per response."""
    body = answer.content.replace(answer.headers.get("x-request-id", "-").encode(), b"")
    headers = {k: v for k, v in answer.headers.items() if k.lower() not in UNSEEN}
    return answer.status_code, body, headers


@pytest.mark.parametrize("what", ["/sessions", "/password-resets"])
def test_known_and_unknown_accounts_get_the_same_response(
    nora: Account, new_client: NewClient, what: str
) -> None:
    """Status, body and headers are equal, and response times are similar.

    `tests/storage/identity` counts the work done; the timing ratio here is a coarse extra check.
    """
    visitor = new_client()
    seconds: dict[bool, list[float]] = {True: [], False: []}
    seen = []
    for round in range(6):
        for known in (True, False):
            email = nora.email if known else f"ukjent{round}@nytt.example"
            body = {"email": email, "password": "feil-passord"}
            begun = time.perf_counter()
            sent = body if what == "/sessions" else {"email": email}
            answer = visitor.request("POST", what, json=sent)
            seconds[known].append(time.perf_counter() - begun)
            seen.append(seen_from_outside(answer))
    assert all(one == seen[0] for one in seen), seen
    ratio = median(seconds[True]) / median(seconds[False])
    assert 1 / 4 < ratio < 4, seconds


def test_only_five_of_many_parallel_guesses_are_compared(
    nora: Account, testbed: Description, new_client: NewClient
) -> None:
    """A small version of the `guesses` proof in `tests/proofs`."""
    visitor = new_client()
    with_password(visitor, nora)
    with ThreadPoolExecutor(10) as pool:
        outcomes = Counter(pool.map(lambda n: guess(testbed, visitor, n), range(60)))
    assert outcomes["WrongCode"] <= 5, outcomes
    assert set(outcomes) <= {"WrongCode", "TooManyTries", "CodeExpired"}
    assert sum(outcomes.values()) == 60


def guess(testbed: Description, visitor: Visitor, number: int) -> str:
    """Submit one guess on its own connection and return the error code."""
    with Visitor(testbed, cookies=dict(visitor.cookies)) as other:
        body = {"method": "sms", "code": f"{number:06d}"}
        return other.refused("POST", "/sessions/current/factor", json=body)[1]


def test_a_stolen_password_enrols_nothing_and_reaches_no_case(
    nora: Account, new_client: NewClient, testbed: Description
) -> None:
    """Tries every API route that an attacker with only the password could use."""
    thief = new_client()
    assert with_password(thief, nora) == ["sms"]
    attempt = dict(thief.cookies)
    answer = {"method": "passkey", "code": "{}"}
    for method, path, body in (
        ("POST", "/sessions/current/mobile", {"mobile": "+4799912345", "proof": "x" * 43}),
        ("POST", "/sessions/current/mobile/confirm", {"code": "123456"}),
        ("POST", "/sessions/current/factor", {"method": "totp", "code": "123456"}),
        ("POST", "/sessions/current/factor", {"method": "recovery", "code": "0000-0000"}),
        ("POST", "/sessions/current/factor", answer),
        ("POST", "/sessions/current/factor/options", None),
        ("POST", "/sessions/current/step-up", {"method": "sms", "code": "123456"}),
        ("POST", "/sessions/current/step-up/code", None),
        ("POST", "/me/mobile", {"mobile": "+4799912345"}),
        ("POST", "/me/mobile/confirm", {"code": "123456"}),
        ("POST", "/me/totp", None),
        ("POST", "/me/totp/confirm", {"code": "123456"}),
        ("DELETE", "/me/totp", None),
        ("POST", "/me/passkeys/options", None),
        ("POST", "/me/passkeys", {"name": "Min", "credential": "{}"}),
        ("POST", "/me/recovery-codes", None),
        ("POST", "/me/password", {"current": PASSWORD, "password": NEW_PASSWORD}),
        ("GET", "/me", None),
        ("GET", "/me/factors", None),
        ("GET", "/me/security-events", None),
        ("GET", "/sessions", None),
        ("DELETE", "/sessions", None),
        ("GET", "/cases", None),
        ("POST", "/cases", {"type": "RORM"}),
        ("GET", "/firm", None),
    ):
        answered = thief.request(method, path, json=body)
        assert answered.status_code in (401, 422), (path, answered.text)
        assert "__Host-session" not in thief.cookies, path
    as_token = new_client()
    as_token.cookies = {}
    bearer = {"Authorization": f"Bearer {attempt['__Host-attempt']}"}
    for path in ("/me", "/cases", "/firm", "/me/factors"):
        assert as_token.request("GET", path, headers=bearer).status_code == 401
    as_session = {"__Host-session": attempt["__Host-attempt"]}
    as_token.cookies = as_session
    assert as_token.refused("GET", "/cases") == (401, "SignInNeeded")
    with Visitor(testbed, "operator", cookies=attempt) as elsewhere:
        assert by(elsewhere, "sms", "123456")[0] in (401, 422)
