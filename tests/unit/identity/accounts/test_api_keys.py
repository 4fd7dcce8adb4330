"""API key rules: who manages keys, and which role a key has."""

from __future__ import annotations

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.identity.api_keys.rules import (
    MAX_KEYS,
    ensure_below_key_limit,
    role_of,
)
from services.identity.contract.errors import TooManyApiKeys
from services.identity.contract.operations.api_keys import CreateApiKey


@pytest.mark.parametrize(
    ("scopes", "role"),
    [
        (["cases:read"], "reader"),
        (["cases:read", "documents:read", "firm:read"], "reader"),
        (["documents:write"], "applicant"),
        (["cases:read", "cases:write"], "applicant"),
    ],
)
def test_a_key_is_a_reader_until_it_may_write(scopes: list[str], role: str) -> None:
    assert role_of(scopes) == role


@pytest.mark.parametrize("role", ["applicant", "field_worker", "reader", "administrator"])
def test_only_the_firms_administrator_manages_keys(role: str) -> None:
    CreateApiKey.access.ensure(
        Actor(audience="contractor", firm_id="f", roles=frozenset({"firm_admin"}))
    )
    with pytest.raises(RoleMissing):
        CreateApiKey.access.ensure(
            Actor(audience="contractor", firm_id="f", roles=frozenset({role}))
        )


def test_key_limit_is_twenty() -> None:
    ensure_below_key_limit(MAX_KEYS - 1)
    with pytest.raises(TooManyApiKeys):
        ensure_below_key_limit(MAX_KEYS)
