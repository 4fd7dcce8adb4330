"""The claims of an Ansattporten ID token that the stand-in never sends."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from services.identity.login.rules.ansattporten import ALTINN_RESOURCE, Ansattporten

RESOURCE = "urn:altinn:resource:portal"
CLIENT = Ansattporten(utility="nordvik", client_id="id", client_secret="s", resource=RESOURCE)
NOW = datetime(2026, 5, 4, tzinfo=UTC)


@pytest.mark.parametrize(
    ("acr", "age", "accepted"),
    [
        ("substantial", 5, True),
        ("high", 600, True),
        ("high", 601, False),
        ("high", None, False),
        ("entraid", 5, False),
        (None, 5, False),
    ],
)
def test_login_must_be_fresh_and_with_an_eid(
    acr: str | None, age: int | None, *, accepted: bool
) -> None:
    claims = {"acr": acr, "auth_time": None if age is None else NOW.timestamp() - age}
    assert CLIENT.accepts(claims, NOW) is accepted


def granted(*identifiers: Any) -> list[dict[str, Any]]:
    parties = [{"orgno": {"ID": each}} for each in identifiers]
    return [{"type": ALTINN_RESOURCE, "resource": RESOURCE, "authorized_parties": parties}]


@pytest.mark.parametrize(
    ("details", "orgnrs"),
    [
        (granted("0192:311153056", "0007:312124718"), {"311153056"}),
        ([{"type": ALTINN_RESOURCE}], set()),
        (granted(None), set()),
        ("text", set()),
    ],
)
def test_only_norwegian_organisations_are_read(details: Any, orgnrs: set[str]) -> None:
    assert CLIENT.represented({"authorization_details": details}) == orgnrs
