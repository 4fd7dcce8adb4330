"""API keys of the utility's own systems."""

from __future__ import annotations

from typing import get_args

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.identity.api_keys.sweeps import warn_of_expiring_keys
from services.identity.contract.operations.api_keys import (
    CheckApiKey,
    CreateUtilityKey,
    ListApiKeys,
    ListUtilityKeys,
    RevokeApiKey,
    RevokeUtilityKey,
)
from services.identity.contract.types.api_keys import UtilityScope
from services.identity.contract.types.enums import StaffRole
from tests.storage.identity.api_keys.test_api_keys import make
from tests.storage.identity.driver import SYSTEM, TRAINING, Driver

NEW = CreateUtilityKey(name="Ledningsregister", scopes=["cases:read", "fees:read"], valid_days=30)


@pytest.fixture
def administrator(nora: Actor) -> Actor:
    """An administrator whose session has just passed a second factor."""
    staff = {"audience": "operator", "firm_id": "", "roles": frozenset({"administrator"})}
    return nora.model_copy(update=staff)


def test_key_has_its_own_name_and_no_staff_role(driver: Driver, administrator: Actor) -> None:
    made = driver.request(
        NEW.model_copy(update={"scopes": list(get_args(UtilityScope))}), administrator
    )
    checked = driver.request(CheckApiKey(secret=made.secret))
    key = checked.actor
    assert (checked.portal, key.audience, key.firm_id) == ("operator", "operator", "")
    assert (key.name, key.user_id, key.utility) == (NEW.name, made.key_id, administrator.utility)
    assert len(key.roles) == len(get_args(UtilityScope))
    assert key.roles.isdisjoint(get_args(StaffRole))
    for request in (NEW, ListUtilityKeys(), RevokeUtilityKey(key_id=made.key_id)):
        assert driver.refused(request, key).code == "RoleMissing"


def test_only_an_administrator_with_step_up_creates_one(
    driver: Driver, administrator: Actor
) -> None:
    auditor = administrator.model_copy(update={"roles": frozenset({"auditor"})})
    assert driver.refused(NEW, auditor).code == "RoleMissing"
    driver.later(11 * 60)
    assert driver.refused(NEW, administrator).code == "StepUpNeeded"
    assert driver.request(ListUtilityKeys(), auditor).items == []


def test_owners_do_not_reach_each_others_keys(
    driver: Driver, administrator: Actor, nora: Actor
) -> None:
    own, firms = driver.request(NEW, administrator).key_id, make(driver, nora).key_id
    neighbour = administrator.model_copy(update={"utility": TRAINING})
    assert [key.key_id for key in driver.request(ListUtilityKeys(), administrator).items] == [own]
    assert [key.key_id for key in driver.request(ListApiKeys(), nora).items] == [firms]
    assert driver.refused(RevokeUtilityKey(key_id=firms), administrator).code == "ApiKeyNotFound"
    assert driver.refused(RevokeUtilityKey(key_id=own), neighbour).code == "ApiKeyNotFound"
    assert driver.refused(RevokeApiKey(key_id=own), nora).code == "ApiKeyNotFound"


def test_key_ends_when_it_is_revoked_or_expires(driver: Driver, administrator: Actor) -> None:
    revoked, expiring = driver.request(NEW, administrator), driver.request(NEW, administrator)
    driver.request(RevokeUtilityKey(key_id=revoked.key_id), administrator)
    assert driver.refused(CheckApiKey(secret=revoked.secret)).code == "SessionEnded"
    driver.later(20 * 86400)
    with begin(SYSTEM) as work:
        warn_of_expiring_keys(work)
    [warned] = driver.published("api_key_expiring")
    assert (warned["key_id"], warned["firm_id"]) == (expiring.key_id, "")
    driver.later(11 * 86400)
    assert driver.refused(CheckApiKey(secret=expiring.secret)).code == "SessionEnded"
