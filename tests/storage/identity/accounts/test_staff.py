"""Staff administration, including the two-administrator rule for releasing a lost phone."""

from __future__ import annotations

import pytest

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Overtaken, RoleMissing
from services.identity.contract.errors import (
    LastAdministrator,
    OwnAccount,
    ReleaseNotFound,
    SessionEnded,
    StepUpNeeded,
    UserNotFound,
    WrongLogin,
)
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.operations.staff import (
    AskStaffPhoneRelease,
    ChangeStaffRoles,
    ConfirmStaffPhoneRelease,
    ListStaff,
    ListStaffPhoneReleases,
    LockStaff,
    RemoveStaff,
    UnlockStaff,
)
from services.identity.people.account import Account
from tests.storage.identity.driver import BERGEN, SYSTEM, TRAINING, Driver

CHECKED = "Ringte tilbake på husets eget nummer"
SIRI, ODD, VERA = "siri@vann.example", "odd@vann.example", "vera@vann.example"
MOBILE = {SIRI: "+4799900011", ODD: "+4799900012", VERA: "+4799900013"}


def member(driver: Driver, email: str, *roles: str) -> str:
    name = f"{email.partition('@')[0].title()} Vannes"
    staff_roles = tuple(roles)
    return driver.person(
        email,
        mobile=MOBILE[email],
        orgnr=None,
        staff_roles=staff_roles,  # type: ignore[arg-type] # valid role names
        name=name,
    )


def entered(driver: Driver, email: str) -> Actor:
    return driver.actor(driver.log_in(email, MOBILE[email], portal="operator"), "operator")


@pytest.fixture
def siri(driver: Driver) -> Actor:
    """An administrator of the utility, logged in."""
    member(driver, SIRI, "administrator")
    return entered(driver, SIRI)


@pytest.fixture
def vera(driver: Driver, siri: Actor) -> str:
    """The id of a caseworker."""
    return member(driver, VERA, "caseworker")


def test_administrators_and_auditors_see_the_staff(driver: Driver, siri: Actor, vera: str) -> None:
    rows = driver.request(ListStaff(), siri).items
    assert [(row.name, row.roles) for row in rows] == [
        ("Siri Vannes", ["administrator"]),
        ("Vera Vannes", ["caseworker"]),
    ]
    assert [row.person_id for row in driver.request(ListStaff(q="VERA"), siri).items] == [vera]
    assert driver.request(ListStaff(person_id=vera), siri).items == rows[1:]
    assert [row.name for row in driver.request(ListStaff(role="administrator"), siri).items] == [
        "Siri Vannes"
    ]
    first = driver.request(ListStaff(limit=1), siri)
    assert driver.request(ListStaff(limit=1, cursor=first.next or ""), siri).items == rows[1:]
    assert isinstance(driver.refused(ListStaff(), driver.registrar()), RoleMissing)
    elsewhere = siri.model_copy(update={"utility": TRAINING})
    assert driver.request(ListStaff(), elsewhere).items == []


def test_role_changes_are_published(driver: Driver, siri: Actor, vera: str) -> None:
    [row] = driver.request(ListStaff(q="vera"), siri).items
    wanted = ChangeStaffRoles(person_id=vera, roles=["approver", "caseworker"], seen=row.version)
    assert driver.request(wanted, siri).roles == ["approver", "caseworker"]
    [reported] = driver.published("standing_changed")
    assert (reported["what"], reported["place"], reported["firm_id"]) == (
        "roles",
        "Bergen Vann",
        "",
    )
    assert driver.published("person_changed")[-1]["posts"][0]["roles"] == ["approver", "caseworker"]
    late = ChangeStaffRoles(person_id=vera, roles=["editor"], seen=row.version)
    assert isinstance(driver.refused(late, siri), Overtaken)
    driver.later(601)
    assert isinstance(driver.refused(wanted, siri), StepUpNeeded)


def test_locking_ends_sessions_immediately(driver: Driver, siri: Actor, vera: str) -> None:
    opened = driver.log_in(VERA, MOBILE[VERA], portal="operator")
    assert driver.request(LockStaff(person_id=vera), siri).state == "locked"
    check = CheckSession(secret=opened.secret, portal="operator")
    assert isinstance(driver.refused(check), SessionEnded)
    assert driver.request(ListStaff(state="locked"), siri).items[0].person_id == vera
    with pytest.raises(WrongLogin):
        driver.begin_login(VERA, portal="operator")
    assert driver.request(UnlockStaff(person_id=vera), siri).state == "active"
    entered(driver, VERA)


def test_removing_staff_ends_the_position(driver: Driver, siri: Actor, vera: str) -> None:
    driver.request(RemoveStaff(person_id=vera), siri)
    assert driver.published("person_changed")[-1]["posts"] == []
    assert isinstance(driver.refused(RemoveStaff(person_id=vera), siri), UserNotFound)
    assert [row.person_id for row in driver.request(ListStaff(), siri).items] == [siri.user_id]


def test_the_utility_keeps_an_administrator(driver: Driver, siri: Actor, vera: str) -> None:
    mine = ChangeStaffRoles(person_id=siri.user_id, roles=["editor"])
    driver.person("else@vann.example", orgnr=None, utility=TRAINING, staff_roles=("administrator",))
    assert isinstance(driver.refused(mine, siri), LastAdministrator)
    for request in (LockStaff(person_id=siri.user_id), RemoveStaff(person_id=siri.user_id)):
        assert isinstance(driver.refused(request, siri), OwnAccount)
    member(driver, ODD, "administrator")
    assert driver.request(mine, siri).roles == ["editor"]
    assert isinstance(driver.refused(LockStaff(person_id=vera), siri), RoleMissing)


def test_only_administrators_administer(driver: Driver, siri: Actor, vera: str) -> None:
    actor = entered(driver, VERA)
    for request in (
        ListStaff(),
        ListStaffPhoneReleases(),
        ChangeStaffRoles(person_id=vera, roles=["administrator"]),
        LockStaff(person_id=siri.user_id),
        UnlockStaff(person_id=vera),
        RemoveStaff(person_id=siri.user_id),
        AskStaffPhoneRelease(person_id=siri.user_id, checked=CHECKED),
        ConfirmStaffPhoneRelease(release_id="x"),
    ):
        assert isinstance(driver.refused(request, actor), RoleMissing), request


def test_two_administrators_release_a_lost_phone(driver: Driver, siri: Actor, vera: str) -> None:
    member(driver, ODD, "administrator")
    odd = entered(driver, ODD)
    requested = driver.request(AskStaffPhoneRelease(person_id=vera, checked=CHECKED), siri)
    assert requested.own
    [reported] = driver.published("phone_release_asked")
    assert (reported["email"], reported["mobile"]) == (VERA, MOBILE[VERA])
    assert driver.begin_login(VERA, portal="operator").next == "factor"

    confirm = ConfirmStaffPhoneRelease(release_id=requested.release_id)
    assert isinstance(driver.refused(confirm, siri), OwnAccount)
    elsewhere = odd.model_copy(update={"utility": TRAINING})
    assert driver.request(ListStaffPhoneReleases(), elsewhere).items == []
    assert isinstance(driver.refused(confirm, elsewhere), ReleaseNotFound)
    [waiting] = driver.request(ListStaffPhoneReleases(), odd).items
    assert (waiting.name, waiting.asked_by, waiting.checked, waiting.own) == (
        "Vera Vannes",
        "Siri Vannes",
        CHECKED,
        False,
    )
    unknown = ConfirmStaffPhoneRelease(release_id="x")
    assert isinstance(driver.refused(unknown, odd), ReleaseNotFound)
    driver.request(confirm, odd)
    assert driver.published("phone_released")[0]["checked"] == CHECKED
    assert driver.begin_login(VERA, portal="operator").next == "enrol_mobile"
    assert driver.request(ListStaffPhoneReleases(), odd).items == []
    assert isinstance(driver.refused(confirm, odd), ReleaseNotFound)


def test_administrator_cannot_confirm_their_own_phone_release(
    driver: Driver, siri: Actor, vera: str
) -> None:
    odd_id = member(driver, ODD, "administrator")
    requested = driver.request(AskStaffPhoneRelease(person_id=odd_id, checked=CHECKED), siri)
    confirm = ConfirmStaffPhoneRelease(release_id=requested.release_id)
    assert isinstance(driver.refused(confirm, entered(driver, ODD)), OwnAccount)
    mine = AskStaffPhoneRelease(person_id=siri.user_id, checked=CHECKED)
    assert isinstance(driver.refused(mine, siri), OwnAccount)


def test_phone_release_request_expires_after_a_day(driver: Driver, siri: Actor, vera: str) -> None:
    member(driver, ODD, "administrator")
    requested = driver.request(AskStaffPhoneRelease(person_id=vera, checked=CHECKED), siri)
    driver.later(24 * 3600)
    confirm = ConfirmStaffPhoneRelease(release_id=requested.release_id)
    assert isinstance(driver.refused(confirm, entered(driver, ODD)), ReleaseNotFound)
    assert driver.request(ListStaffPhoneReleases(), siri).items == []


def test_locked_or_inactive_administrator_does_not_count(driver: Driver, siri: Actor) -> None:
    driver.request(LockStaff(person_id=member(driver, ODD, "administrator")), siri)
    resting = member(driver, VERA, "administrator")
    with begin(SYSTEM) as work:
        Account.lock(work, resting).deactivate(BERGEN)
    mine = ChangeStaffRoles(person_id=siri.user_id, roles=["editor"])
    assert isinstance(driver.refused(mine, siri), LastAdministrator)


def test_a_released_phone_ends_the_waiting_requests(driver: Driver, siri: Actor, vera: str) -> None:
    driver.request(AskStaffPhoneRelease(person_id=vera, checked=CHECKED), siri)
    with begin(SYSTEM) as work:
        Account.lock(work, vera).release_mobile("set-up --lost-phone")

    assert driver.request(ListStaffPhoneReleases(), siri).items == []
