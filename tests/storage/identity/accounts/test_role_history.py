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
from tests.storage.identity.desk import BERGEN, TRAINING, Desk

AUDITOR = Actor(audience="operator", user_id="rita", utility=BERGEN, roles=frozenset({"auditor"}))


def next_noon(desk: Desk) -> date:
    """Advance the clock to noon tomorrow, and return that day."""
    day = clock.now().astimezone(clock.OSLO).date() + timedelta(days=1)
    desk.later((start_of_day(day) + timedelta(hours=12) - clock.now()).total_seconds())
    return day


def roles_of(desk: Desk, person_id: str, day: date) -> list[str]:
    found = desk.ask(ListRolesOnDay(day=day), AUDITOR).items
    return [each.role for each in found if each.person_id == person_id]


@pytest.fixture
def first_day(desk: Desk) -> date:
    return next_noon(desk)


@pytest.fixture
def vera(desk: Desk, first_day: date) -> str:
    member(desk, SIRI, "administrator")
    return member(desk, VERA, "caseworker", "editor")


def test_a_day_lists_the_roles_held_at_any_time_of_it(
    desk: Desk, vera: str, first_day: date
) -> None:
    changed = next_noon(desk)
    desk.ask(ChangeStaffRoles(person_id=vera, roles=["approver", "editor"]), entered(desk, SIRI))
    after = next_noon(desk)
    assert roles_of(desk, vera, first_day - timedelta(days=1)) == []
    assert roles_of(desk, vera, first_day) == ["caseworker", "editor"]
    assert roles_of(desk, vera, changed) == ["approver", "caseworker", "editor"]
    assert roles_of(desk, vera, after) == ["approver", "editor"]
    held = {each.role: each for each in desk.ask(ListRolesOnDay(day=changed), AUDITOR).items}
    assert held["caseworker"].until == held["approver"].since
    assert (held["editor"].since, held["editor"].until) == (held["caseworker"].since, None)
    assert (held["approver"].name, held["approver"].granted_by) == ("Vera Vannes", "Siri Vannes")


def test_a_locked_member_holds_no_role(desk: Desk, vera: str) -> None:
    desk.ask(LockStaff(person_id=vera), entered(desk, SIRI))
    locked, unlocked = next_noon(desk), next_noon(desk)
    desk.ask(UnlockStaff(person_id=vera), entered(desk, SIRI))
    assert roles_of(desk, vera, locked) == []
    assert roles_of(desk, vera, unlocked) == ["caseworker", "editor"]


def test_erasure_ends_the_roles_and_retains_their_history(
    desk: Desk, vera: str, first_day: date
) -> None:
    desk.ask(EraseMe(), entered(desk, VERA))
    assert roles_of(desk, vera, first_day) == ["caseworker", "editor"]
    assert roles_of(desk, vera, next_noon(desk)) == []


def test_roles_at_another_utility_are_not_listed(desk: Desk, vera: str, first_day: date) -> None:
    desk.person(VERA, orgnr=None, utility=TRAINING, staff_roles=("approver",))
    assert roles_of(desk, vera, first_day) == ["caseworker", "editor"]


def test_other_roles_cannot_read_the_history(desk: Desk, vera: str, first_day: date) -> None:
    refused = desk.refused(ListRolesOnDay(day=first_day), entered(desk, VERA))
    assert isinstance(refused, RoleMissing)
