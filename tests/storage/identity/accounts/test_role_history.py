"""Which staff member held which role on a given day."""

from __future__ import annotations

from datetime import date, timedelta

import pytest

from services.chassis import clock
from services.chassis.messages import Actor, RoleMissing
from services.chassis.norway import start_of_day
from services.identity.contract.operations.privacy import EraseMe
from services.identity.contract.operations.staff import (
    ChangeStaffRoles,
    ListRolesOnDay,
    LockStaff,
    UnlockStaff,
)
from tests.storage.identity.accounts.test_staff import SIRI, VERA, entered, member
from tests.storage.identity.driver import BERGEN, TRAINING, Driver

AUDITOR = Actor(audience="operator", user_id="rita", utility=BERGEN, roles=frozenset({"auditor"}))


def next_noon(driver: Driver) -> date:
    """Advance the clock to noon tomorrow, and return that day."""
    day = clock.now().astimezone(clock.OSLO).date() + timedelta(days=1)
    driver.later((start_of_day(day) + timedelta(hours=12) - clock.now()).total_seconds())
    return day


def roles_of(driver: Driver, person_id: str, day: date) -> list[str]:
    found = driver.request(ListRolesOnDay(day=day), AUDITOR).items
    return [each.role for each in found if each.person_id == person_id]


@pytest.fixture
def first_day(driver: Driver) -> date:
    return next_noon(driver)


@pytest.fixture
def vera(driver: Driver, first_day: date) -> str:
    member(driver, SIRI, "administrator")
    return member(driver, VERA, "caseworker", "editor")


def test_a_day_lists_the_roles_held_at_any_time_of_it(
    driver: Driver, vera: str, first_day: date
) -> None:
    changed = next_noon(driver)
    driver.request(
        ChangeStaffRoles(person_id=vera, roles=["approver", "editor"]), entered(driver, SIRI)
    )
    after = next_noon(driver)
    assert roles_of(driver, vera, first_day - timedelta(days=1)) == []
    assert roles_of(driver, vera, first_day) == ["caseworker", "editor"]
    assert roles_of(driver, vera, changed) == ["approver", "caseworker", "editor"]
    assert roles_of(driver, vera, after) == ["approver", "editor"]
    held = {each.role: each for each in driver.request(ListRolesOnDay(day=changed), AUDITOR).items}
    assert held["caseworker"].until == held["approver"].since
    assert (held["editor"].since, held["editor"].until) == (held["caseworker"].since, None)
    assert (held["approver"].name, held["approver"].granted_by) == ("Vera Vannes", "Siri Vannes")


def test_a_locked_member_holds_no_role(driver: Driver, vera: str) -> None:
    driver.request(LockStaff(person_id=vera), entered(driver, SIRI))
    locked, unlocked = next_noon(driver), next_noon(driver)
    driver.request(UnlockStaff(person_id=vera), entered(driver, SIRI))
    assert roles_of(driver, vera, locked) == []
    assert roles_of(driver, vera, unlocked) == ["caseworker", "editor"]


def test_erasure_ends_the_roles_and_retains_their_history(
    driver: Driver, vera: str, first_day: date
) -> None:
    driver.request(EraseMe(), entered(driver, VERA))
    assert roles_of(driver, vera, first_day) == ["caseworker", "editor"]
    assert roles_of(driver, vera, next_noon(driver)) == []


def test_roles_at_another_utility_are_not_listed(
    driver: Driver, vera: str, first_day: date
) -> None:
    driver.person(VERA, orgnr=None, utility=TRAINING, staff_roles=("approver",))
    assert roles_of(driver, vera, first_day) == ["caseworker", "editor"]


def test_other_roles_cannot_read_the_history(driver: Driver, vera: str, first_day: date) -> None:
    refused = driver.refused(ListRolesOnDay(day=first_day), entered(driver, VERA))
    assert isinstance(refused, RoleMissing)
