"""Account enumeration: known, unknown, locked and wrong-portal accounts look the same.

The tests count password comparisons, which dominate the response time. Without the dummy hash, an
unknown address needs none and is answered a hundred times faster.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from services.identity.contract.operations.login import BeginLogin
from services.identity.contract.operations.passwords import AskPasswordReset
from services.identity.contract.types.enums import Portal
from services.identity.store import hashing
from tests.storage.identity.driver import BERGEN, NORA, PASSWORD, Driver, registration

UNKNOWN = "ukjent@muffe.example"
WRONG = "feil-passord"


@pytest.fixture
def costs(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The function name of every Argon2 computation performed."""
    done: list[str] = []
    real = hashing.outside

    def counted(function: Callable[..., Any], *args: Any) -> Any:
        done.append(function.__name__)
        return real(function, *args)

    monkeypatch.setattr(hashing, "outside", counted)
    return done


@pytest.fixture
def nora(driver: Driver) -> Driver:
    driver.firm()
    driver.person()
    return driver


def login(email: str, password: str = WRONG, portal: Portal = "contractor") -> BeginLogin:
    return BeginLogin(email=email, password=password, portal=portal, utility=BERGEN)


def locked(driver: Driver, email: str = NORA) -> None:
    for _ in range(6):
        driver.refused(login(email))


def test_every_rejected_login_costs_one_hash_comparison(nora: Driver, costs: list[str]) -> None:
    known_to_be = (login(NORA), login(UNKNOWN), login(NORA, PASSWORD, "operator"))
    answers = []
    for request in known_to_be:
        costs.clear()
        answers.append(str(nora.refused(request).on_the_wire()))
        assert costs == ["_verify"]
    for email in (NORA, UNKNOWN):
        locked(nora, email)
        costs.clear()
        answers.append(str(nora.refused(login(email, PASSWORD)).on_the_wire()))
        assert costs == [], "whoever has to wait is not compared"
    assert len(set(answers)) == 1


def test_unknown_address_would_cost_nothing_without_the_dummy_hash(
    nora: Driver, costs: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def careless(kept: str | None, password: str) -> bool:
        return kept is not None and bool(hashing.outside(hashing._verify, kept, password))

    monkeypatch.setattr(hashing, "matches", careless)
    nora.refused(login(UNKNOWN))
    assert costs == []
    nora.refused(login(NORA))
    assert costs == ["_verify"]


def test_every_rejected_login_writes_the_same_number_of_rows(nora: Driver) -> None:
    def rows() -> int:
        return sum(nora.count(table) for table in ("guard", "audit", "outbox", "send"))

    grown = []
    for email in (NORA, UNKNOWN):
        before = rows()
        nora.refused(login(email))
        grown.append(rows() - before)
    assert grown[0] == grown[1]


def test_reset_does_the_same_work_for_known_and_unknown_addresses(
    nora: Driver, costs: list[str]
) -> None:
    left = []
    for email in (NORA, UNKNOWN):
        before = [nora.count(table) for table in ("reset_request", "audit", "outbox", "send")]
        requested = AskPasswordReset(email=email, portal="contractor", utility=BERGEN)
        assert nora.request(requested).model_dump() == {}
        after = [nora.count(table) for table in ("reset_request", "audit", "outbox", "send")]
        left.append([then - now for now, then in zip(before, after, strict=True)])
    assert left[0] == left[1]
    assert costs == []


def test_registration_with_a_known_address_gets_the_same_response(
    nora: Driver, costs: list[str]
) -> None:
    shapes = []
    for number, email in enumerate((NORA, UNKNOWN)):
        costs.clear()
        admin = {"email": email, "mobile": f"+479990013{number}"}
        receipt = nora.request(registration(orgnr="312124718", admin=admin))
        shapes.append({**receipt.model_dump(), "registration_id": "", "hint": ""})
        assert costs == ["hash"]
    assert shapes[0] == shapes[1]
