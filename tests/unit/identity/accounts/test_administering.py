"""Permissions for user administration, and invitation states."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from services.chassis.messages import Actor, RoleMissing
from services.identity.accounts.rules import ensure_not_self, state_of_invitation
from services.identity.contract.errors import OwnAccount
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.users import ChangeUserRoles, ListUsers

NOW = datetime(2026, 3, 2, 12, tzinfo=UTC)


def of_firm(*roles: str) -> Actor:
    return Actor(audience="contractor", user_id="n", firm_id="f", roles=frozenset(roles))


def staff(*roles: str) -> Actor:
    return Actor(audience="operator", user_id="s", utility="bergen", roles=frozenset(roles))


def test_firm_administrators_and_utility_staff_administer_users() -> None:
    for actor in (of_firm("firm_admin"), staff("administrator"), staff("firm_registrar")):
        ChangeUserRoles.access.ensure(actor)
        ListUsers.access.ensure(actor)
    for actor in (of_firm("applicant", "reader"), staff("caseworker"), staff("firm_admin")):
        with pytest.raises(RoleMissing):
            ChangeUserRoles.access.ensure(actor)


def test_auditors_read_and_change_nothing() -> None:
    ListUsers.access.ensure(staff("auditor"))
    ListStaff.access.ensure(staff("auditor"))
    with pytest.raises(RoleMissing):
        ChangeUserRoles.access.ensure(staff("auditor"))
    with pytest.raises(RoleMissing):
        ListStaff.access.ensure(staff("firm_registrar"))


def test_actions_on_own_account_are_rejected() -> None:
    ensure_not_self(of_firm("firm_admin"), "p", "q")
    with pytest.raises(OwnAccount):
        ensure_not_self(of_firm("firm_admin"), "p", "n")


@pytest.mark.parametrize(
    ("accepted", "withdrawn", "undelivered", "hours", "state"),
    [
        (False, False, False, 1, "open"),
        (False, False, True, 1, "undelivered"),
        (False, False, True, 0, "expired"),
        (False, True, True, 1, "withdrawn"),
        (True, False, False, -1, "accepted"),
    ],
)
def test_invitation_state(
    accepted: bool, withdrawn: bool, undelivered: bool, hours: int, state: str
) -> None:
    assert state == state_of_invitation(
        accepted=accepted,
        withdrawn=withdrawn,
        undelivered=undelivered,
        expires_at=NOW + timedelta(hours=hours),
        at=NOW,
    )
