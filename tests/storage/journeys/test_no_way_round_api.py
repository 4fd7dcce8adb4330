"""A correct password alone grants no access to either portal, however its token is sent."""

from __future__ import annotations

import re

import pytest

from gateway.settings import Portal
from tests.journeys.conftest import FIRM_ADMIN, STAFF, NewClient
from tests.journeys.visitor import PASSWORD, Visitor
from tests.proofs.authorization.rules import rules

SOMETHING = "none"


def guarded_addresses(portal: Portal) -> list[tuple[str, str]]:
    """Return the method and path of each authenticated API route in matrix.yaml."""
    doors = (door for rule in rules() for door in rule.endpoints if door.portal in (None, portal))
    routes = (door.route.partition(" ") for door in doors if " /api/" in door.route)
    return [(method, _filled(path)) for method, _, path in routes]


def _filled(path: str) -> str:
    return re.sub(r"\{[^}]+\}", SOMETHING, path)


def with_password_only(visitor: Visitor, email: str) -> str:
    """Submit the correct password and return the login attempt's secret."""
    step = visitor.post("/sessions", {"email": email, "password": PASSWORD})
    assert step["next"] == "factor"
    assert "__Host-session" not in visitor.cookies
    return visitor.cookies["__Host-attempt"]


@pytest.mark.parametrize(
    ("portal", "email"),
    [("contractor", FIRM_ADMIN[0]), ("operator", STAFF["administrator"][0])],
)
def test_no_session_without_a_second_factor(
    new_client: NewClient, portal: Portal, email: str
) -> None:
    visitor = new_client(portal)
    attempt = with_password_only(visitor, email)
    addresses = guarded_addresses(portal)
    assert len(addresses) > 60
    ways = (
        {},
        {"Cookie": f"__Host-session={attempt}"},
        {"Authorization": f"Bearer {attempt}"},
    )
    let_in = [
        (method, path)
        for method, path in addresses
        for way in ways[: None if method == "GET" else 1]
        if visitor.request(
            method, path, headers=way, json=None if method == "GET" else {}
        ).status_code
        != 401
    ]
    assert let_in == []
