"""Staff role checks in identity."""

from __future__ import annotations

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.identity.domain import roles


def staff(*roles: str) -> Actor:
    return Actor(audience="operator", user_id="s", utility="bergen", roles=frozenset(roles))


def test_only_a_registrar_decides_on_firms() -> None:
    roles.ensure_registrar(staff("firm_registrar"))
    for role in ("caseworker", "administrator", "auditor"):
        with pytest.raises(RoleMissing):
            roles.ensure_registrar(staff(role))


def test_registrars_administrators_and_auditors_read_firms() -> None:
    for role in ("firm_registrar", "administrator", "auditor"):
        roles.ensure_may_read_firms(staff(role))
    with pytest.raises(RoleMissing):
        roles.ensure_may_read_firms(staff("caseworker", "editor"))


def test_only_an_administrator_sees_parked_events() -> None:
    roles.ensure_administrator(staff("administrator"))
    with pytest.raises(RoleMissing):
        roles.ensure_administrator(staff("firm_registrar"))
