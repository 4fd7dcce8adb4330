"""Concurrent removal of the last two administrators: one request is always rejected."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest
from psycopg2.errors import LockNotAvailable
from sqlalchemy.exc import OperationalError

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Command, Refusal, RoleMissing
from services.identity.contract.errors import LastAdministrator
from services.identity.contract.operations.staff import RemoveStaff
from services.identity.contract.operations.users import LeaveFirm, ListUsers, RemoveUser
from services.identity.people.account import Account
from services.identity.store import users
from tests.storage.identity.driver import BERGEN, OTHER_ORGNR, SYSTEM, Driver

TIMES = 5
PER, PERS_MOBILE = "per@muffe.example", "+4799900002"
Asked = tuple[Command, Actor]  # type: ignore[type-arg] # any reply type


def at_once(driver: Driver, *requested: Asked) -> list[type[Refusal] | None]:
    """Run the requests concurrently, one transaction each, and return their error types.

    A request that times out on a lock (a stalled disk) is retried, as a real caller would.
    """
    barrier = Barrier(len(requested))

    def run(request: Command, actor: Actor) -> type[Refusal] | None:  # type: ignore[type-arg]  # as above
        barrier.wait(10)
        for _ in range(TIMES):
            try:
                driver.request(request, actor)
            except Refusal as refusal:
                return type(refusal)
            except OperationalError as problem:
                if not isinstance(problem.orig, LockNotAvailable):
                    raise
            else:
                return None
        raise AssertionError(f"no lock in {TIMES} times")

    with ThreadPoolExecutor(len(requested)) as threads:
        return [one.result() for one in [threads.submit(run, *each) for each in requested]]


@pytest.fixture
def two(driver: Driver) -> tuple[Actor, Actor]:
    """The two administrators of one firm, both logged in."""
    driver.firm()
    driver.person()
    driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    return driver.actor(driver.log_in()), driver.actor(driver.log_in(PER, PERS_MOBILE))


def left(driver: Driver, firm_id: str) -> int:
    request = ListUsers(firm_id=firm_id, role="firm_admin", state="active")
    return len(driver.request(request, driver.registrar()).items)


def test_when_both_leave_one_stays(driver: Driver, two: tuple[Actor, Actor]) -> None:
    nora, per = two
    refused = at_once(driver, (LeaveFirm(), nora), (LeaveFirm(), per))
    assert sorted(refused, key=str) == sorted([None, LastAdministrator], key=str)
    assert left(driver, nora.firm_id) == 1


def test_when_the_utility_removes_both_one_stays(driver: Driver, two: tuple[Actor, Actor]) -> None:
    nora, per = two
    removals: list[Asked] = [
        (RemoveUser(person_id=who.user_id, firm_id=nora.firm_id), driver.registrar())
        for who in (nora, per)
    ]
    assert sorted(at_once(driver, *removals), key=str) == sorted([None, LastAdministrator], key=str)
    assert left(driver, nora.firm_id) == 1


def test_of_two_who_remove_each_other_the_first_wins(
    driver: Driver, two: tuple[Actor, Actor]
) -> None:
    nora, per = two
    refused = at_once(
        driver,
        (RemoveUser(person_id=per.user_id), nora),
        (RemoveUser(person_id=nora.user_id), per),
    )
    assert sorted(refused, key=str) == sorted([None, RoleMissing], key=str)
    assert left(driver, nora.firm_id) == 1


def test_a_utility_keeps_one_of_two(driver: Driver) -> None:
    siri = driver.person("siri@vann.example", orgnr=None, staff_roles=("administrator",))
    odd = driver.person("odd@vann.example", orgnr=None, staff_roles=("administrator",))
    one, other = (
        driver.registrar().model_copy(
            update={"user_id": who, "roles": frozenset({"administrator"})}
        )
        for who in (siri, odd)
    )
    refused = at_once(
        driver, (RemoveStaff(person_id=odd), one), (RemoveStaff(person_id=siri), other)
    )
    assert sorted(refused, key=str) == sorted([None, RoleMissing], key=str)


def test_both_leave_when_locking_is_disabled(
    driver: Driver, two: tuple[Actor, Actor], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control: shows that the lock is what prevents the race."""
    meeting = Barrier(2)
    counted: Callable[..., set[str]] = users.administrators

    def count_together(*place: object) -> set[str]:
        found = counted(*place)
        meeting.wait(10)
        return found

    monkeypatch.setattr(users, "lock_administration", lambda *_: None)
    monkeypatch.setattr(users, "administrators", count_together)
    assert at_once(driver, *((LeaveFirm(), who) for who in two)) == [None, None]
    monkeypatch.setattr(users, "administrators", counted)
    assert left(driver, two[0].firm_id) == 0


def test_inactive_or_other_firms_administrator_does_not_count(
    driver: Driver, two: tuple[Actor, Actor]
) -> None:
    nora, per = two
    driver.firm(OTHER_ORGNR)
    driver.person("kari@kum.example", mobile="+4799900003", orgnr=OTHER_ORGNR, name="Kari Kum")
    with begin(SYSTEM) as work:
        Account.lock(work, per.user_id).deactivate(BERGEN)
    assert isinstance(driver.refused(LeaveFirm(), nora), LastAdministrator)
