"""User administration (brukeradministrasjon): firm members, permissions and events."""

from __future__ import annotations

import pyotp
import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Overtaken, RoleMissing
from services.identity.contract.errors import (
    BlockedByFirm,
    InOtherFirms,
    LastAdministrator,
    LinkExpired,
    LoginExpired,
    OnHold,
    OwnAccount,
    SessionEnded,
    TwoPersonsNeeded,
    UserNotFound,
    WrongLogin,
)
from services.identity.contract.operations.factors import BeginTotp, ConfirmTotp
from services.identity.contract.operations.invitations import InviteUser, ListInvitations
from services.identity.contract.operations.login import (
    BeginLogin,
    BeginMobileEnrolment,
    CompleteFactor,
    ConfirmMobileEnrolment,
)
from services.identity.contract.operations.sessions import ActFor, CheckSession
from services.identity.contract.operations.staff import ListStaff
from services.identity.contract.operations.users import (
    ChangeUserRoles,
    LeaveFirm,
    ListUsers,
    LockUser,
    ReleasePhone,
    RemoveUser,
    UnlockUser,
)
from services.identity.people.account import Account
from services.identity.people.rules.lifetimes import MOBILE_CHANGE_HOLD
from services.identity.store import people
from tests.storage.identity.driver import (
    BERGEN,
    OTHER_ORGNR,
    PASSWORD,
    SYSTEM,
    TRAINING,
    Driver,
)

PER, PERS_MOBILE = "per@muffe.example", "+4799900002"
CHECKED = "Møtte opp på kontoret og viste førerkort"


@pytest.fixture
def per(driver: Driver, nora: Actor) -> str:
    """The id of Per, an applicant in Nora's firm."""
    return driver.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")


def test_an_administrator_sees_the_people_of_the_firm_and_no_others(
    driver: Driver, nora: Actor, per: str
) -> None:
    other = driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person("kari@kum.example", mobile="+4799900003", orgnr=OTHER_ORGNR, name="Kari Kum")
    rows = driver.request(ListUsers(), nora).items
    assert [(row.name, row.roles, row.state) for row in rows] == [
        ("Nora Nordvik", ["firm_admin"], "active"),
        ("Per Pump", ["applicant"], "active"),
    ]
    assert [row.mobile_hint for row in rows] == ["*** ** 001", "*** ** 002"]
    assert [row.warnings for row in rows] == [[], []]
    assert rows[0].seen_at is not None
    assert rows[1].seen_at is None
    assert len(driver.request(ListUsers(firm_id=other), nora).items) == 2


def test_people_are_searched_and_paged(driver: Driver, nora: Actor, per: str) -> None:
    driver.person("asa@muffe.example", mobile="+4799900004", name="Åsa Årdal")
    found = {
        q: [row.name for row in driver.request(ListUsers(q=q), nora).items] for q in ("asa", "%")
    }
    assert found == {"asa": ["Åsa Årdal"], "%": []}
    first = driver.request(ListUsers(limit=2), nora)
    rest = driver.request(ListUsers(limit=2, cursor=first.next or ""), nora)
    names = [row.name for row in (*first.items, *rest.items)]
    assert names == ["Nora Nordvik", "Per Pump", "Åsa Årdal"]
    assert rest.next is None
    assert [row.name for row in driver.request(ListUsers(role="applicant"), nora).items] == [
        "Per Pump"
    ]
    assert driver.request(ListUsers(state="locked"), nora).items == []
    assert [row.person_id for row in driver.request(ListUsers(person_id=per), nora).items] == [per]
    assert driver.refused(ListUsers(cursor="tull"), nora).code == "InvalidRequest"


def test_shared_mailboxes_and_mobiles_are_flagged(driver: Driver, nora: Actor) -> None:
    assert driver.request(ListUsers(), nora).items[0].warnings == []
    driver.person("post@muffe.example", name="Per Pump")
    rows = driver.request(ListUsers(), nora).items
    assert [row.warnings for row in rows] == [
        ["mobile_in_use"],
        ["shared_mailbox", "mobile_in_use"],
    ]


def test_utility_sees_only_users_of_its_own_firms(driver: Driver, nora: Actor, per: str) -> None:
    rows = driver.request(ListUsers(), driver.registrar()).items
    assert [(row.name, row.firm_name) for row in rows] == [
        ("Nora Nordvik", "Muffe og Kran AS"),
        ("Per Pump", "Muffe og Kran AS"),
    ]
    assert driver.request(ListUsers(), driver.registrar(TRAINING)).items == []
    lock = LockUser(person_id=per, firm_id=nora.firm_id)
    assert isinstance(driver.refused(lock, driver.registrar(TRAINING)), UserNotFound)
    caseworker = driver.registrar().model_copy(update={"roles": frozenset({"caseworker"})})
    assert isinstance(driver.refused(ListUsers(), caseworker), RoleMissing)
    auditor = driver.registrar().model_copy(update={"roles": frozenset({"auditor"})})
    assert len(driver.request(ListUsers(), auditor).items) == 2
    assert isinstance(driver.refused(lock, auditor), RoleMissing)


def test_role_change_applies_at_next_session_check_and_is_published(
    driver: Driver, nora: Actor, per: str
) -> None:
    opened = driver.log_in(PER, PERS_MOBILE)
    wanted = ChangeUserRoles(person_id=per, roles=["reader", "field_worker"])
    assert driver.request(wanted, nora).roles == ["field_worker", "reader"]
    assert driver.actor(opened).roles == {"field_worker", "reader"}
    [reported] = driver.published("standing_changed")
    assert (reported["what"], reported["place"], reported["email"]) == (
        "roles",
        "Muffe og Kran AS",
        PER,
    )
    assert driver.published("person_changed")[-1]["firms"][0]["roles"] == ["field_worker", "reader"]
    driver.request(wanted, nora)
    assert len(driver.published("standing_changed")) == 1


def test_non_administrators_cannot_manage_users(driver: Driver, nora: Actor, per: str) -> None:
    actor = driver.actor(driver.log_in(PER, PERS_MOBILE))
    for request in (
        ListUsers(),
        ChangeUserRoles(person_id=per, roles=["firm_admin"]),
        LockUser(person_id=nora.user_id),
        UnlockUser(person_id=per),
        RemoveUser(person_id=nora.user_id),
        ReleasePhone(person_id=nora.user_id, checked=CHECKED),
    ):
        assert isinstance(driver.refused(request, actor), RoleMissing), request


def test_administrator_cannot_manage_another_firms_users(
    driver: Driver, nora: Actor, per: str
) -> None:
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person("kari@kum.example", mobile="+4799900003", orgnr=OTHER_ORGNR, name="Kari Kum")
    kari = driver.actor(driver.log_in("kari@kum.example", "+4799900003"))
    for request in (
        LockUser(person_id=per, firm_id=nora.firm_id),
        RemoveUser(person_id=per, firm_id=nora.firm_id),
        ReleasePhone(person_id=per, firm_id=nora.firm_id, checked=CHECKED),
        ChangeUserRoles(person_id=per, firm_id=nora.firm_id, roles=["reader"]),
    ):
        assert isinstance(driver.refused(request, kari), UserNotFound), request


def test_locking_ends_sessions_and_pending_logins(driver: Driver, nora: Actor, per: str) -> None:
    opened = driver.log_in(PER, PERS_MOBILE)
    under_way = driver.begin_login(PER).attempt
    assert driver.request(LockUser(person_id=per), nora).state == "locked"
    check = CheckSession(secret=opened.secret, portal="contractor")
    assert isinstance(driver.refused(check), SessionEnded)
    code = CompleteFactor(attempt=under_way, method="sms", code=driver.code(PERS_MOBILE))
    assert isinstance(driver.refused(code), LoginExpired)
    begun = BeginLogin(email=PER, password=PASSWORD, portal="contractor", utility=BERGEN)
    assert isinstance(driver.refused(begun), BlockedByFirm), "or he makes new passwords in vain"
    guessed = begun.model_copy(update={"password": "feil-passord"})
    assert isinstance(driver.refused(guessed), WrongLogin), "told to nobody without the password"
    assert driver.published("session_ended")[-1]["why"] == "locked"
    assert driver.published("standing_changed")[-1]["what"] == "locked"

    assert driver.request(UnlockUser(person_id=per), nora).state == "active"
    driver.log_in(PER, PERS_MOBILE)
    assert driver.published("standing_changed")[-1]["what"] == "unlocked"


def test_lock_applies_to_one_firm_only(driver: Driver, nora: Actor, per: str) -> None:
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person(PER, orgnr=OTHER_ORGNR, firm_roles=("reader",))
    driver.request(LockUser(person_id=per), nora)
    opened = driver.log_in(PER, PERS_MOBILE)
    actor = driver.actor(opened)
    assert (actor.firm_name, *actor.roles) == ("Kumlokket AS", "reader")
    back = ActFor(firm_id=nora.firm_id, utility=BERGEN)
    assert driver.refused(back, actor).code == "FirmNotFound"
    assert [each["firm_id"] for each in driver.published("person_changed")[-1]["firms"]] == [
        actor.firm_id
    ]


def test_removed_user_loses_access_but_keeps_the_account(
    driver: Driver, nora: Actor, per: str
) -> None:
    opened = driver.log_in(PER, PERS_MOBILE)
    driver.request(RemoveUser(person_id=per), nora)
    check = CheckSession(secret=opened.secret, portal="contractor")
    assert isinstance(driver.refused(check), SessionEnded)
    assert driver.published("person_changed")[-1]["firms"] == []
    assert driver.count("person") == 2
    assert isinstance(driver.refused(RemoveUser(person_id=per), nora), UserNotFound)


def test_last_administrator_cannot_leave_or_be_demoted(
    driver: Driver, nora: Actor, per: str
) -> None:
    for request in (LeaveFirm(), ChangeUserRoles(person_id=nora.user_id, roles=["applicant"])):
        assert isinstance(driver.refused(request, nora), LastAdministrator), request
    remove = RemoveUser(person_id=nora.user_id, firm_id=nora.firm_id)
    assert isinstance(driver.refused(remove, driver.registrar()), LastAdministrator)
    assert driver.request(ListUsers(role="firm_admin"), nora).items[0].person_id == nora.user_id

    driver.request(ChangeUserRoles(person_id=per, roles=["firm_admin"]), nora)
    driver.request(LeaveFirm(), nora)
    assert driver.published("standing_changed")[-1]["what"] == "left"
    assert driver.published("session_ended")[-1]["person_id"] == nora.user_id


def test_a_locked_administrator_does_not_count(driver: Driver, nora: Actor, per: str) -> None:
    driver.request(ChangeUserRoles(person_id=per, roles=["firm_admin"]), nora)
    driver.request(LockUser(person_id=per), nora)
    assert isinstance(driver.refused(LeaveFirm(), nora), LastAdministrator)


def test_the_utility_may_lock_even_the_last_administrator(driver: Driver, nora: Actor) -> None:
    lock = LockUser(person_id=nora.user_id, firm_id=nora.firm_id)
    assert driver.request(lock, driver.registrar()).state == "locked"


def test_administrative_actions_on_own_account_are_rejected(
    driver: Driver, nora: Actor, per: str
) -> None:
    driver.request(ChangeUserRoles(person_id=per, roles=["firm_admin"]), nora)
    for request in (
        LockUser(person_id=nora.user_id),
        RemoveUser(person_id=nora.user_id),
        ReleasePhone(person_id=nora.user_id, checked=CHECKED),
    ):
        assert isinstance(driver.refused(request, nora), OwnAccount), request


def test_released_phone_is_replaced_by_enrolment_at_next_login(
    driver: Driver, nora: Actor, per: str
) -> None:
    opened = driver.log_in(PER, PERS_MOBILE)
    app = pyotp.TOTP(driver.request(BeginTotp(), driver.actor(opened)).secret)
    code = app.at(int(clock.now().timestamp()))
    driver.request(ConfirmTotp(code=code), driver.actor(opened))
    thiefs = driver.begin_login(PER).attempt
    assert driver.request(ReleasePhone(person_id=per, checked=CHECKED), nora).mobile_hint == ""
    [reported] = driver.published("phone_released")
    assert (reported["old_mobile"], reported["checked"]) == (PERS_MOBILE, CHECKED)
    check = CheckSession(secret=opened.secret, portal="contractor")
    assert isinstance(driver.refused(check), SessionEnded)
    with_the_lost_phone = CompleteFactor(
        attempt=thiefs, method="sms", code=driver.code(PERS_MOBILE)
    )
    assert isinstance(driver.refused(with_the_lost_phone), LoginExpired)

    step = driver.begin_login(PER)
    assert step.next == "enrol_mobile", "the app on it is worth nothing either"
    without_mail = BeginMobileEnrolment(attempt=step.attempt, mobile="+4799900077", proof="x" * 43)
    assert isinstance(driver.refused(without_mail), LinkExpired)
    named = BeginMobileEnrolment(attempt=step.attempt, mobile="+4799900055", proof=driver.link(PER))
    driver.request(named)
    code = driver.code("+4799900055")
    driver.request(ConfirmMobileEnrolment(attempt=step.attempt, code=code))
    driver.log_in(PER, "+4799900055")


def test_releasing_a_phone_twice_publishes_one_event(driver: Driver, nora: Actor, per: str) -> None:
    for _ in range(2):
        driver.request(ReleasePhone(person_id=per, checked=CHECKED), nora)
    assert len(driver.published("phone_released")) == 1


def test_firm_cannot_release_the_phone_of_a_staff_member(
    driver: Driver, nora: Actor, per: str
) -> None:
    driver.person(PER, orgnr=None, staff_roles=("caseworker",))
    requested = ReleasePhone(person_id=per, checked=CHECKED)
    assert isinstance(driver.refused(requested, nora), TwoPersonsNeeded)
    assert driver.begin_login(PER).next == "factor"


def test_firm_cannot_release_the_phone_of_another_firms_member(
    driver: Driver, nora: Actor, per: str
) -> None:
    driver.firm(OTHER_ORGNR, firm={"name": "Kumlokket AS"})
    driver.person(PER, orgnr=OTHER_ORGNR, firm_roles=("firm_admin",))
    requested = ReleasePhone(person_id=per, firm_id=nora.firm_id, checked=CHECKED)
    assert isinstance(driver.refused(requested, nora), InOtherFirms)
    assert driver.begin_login(PER).next == "factor"

    driver.person(
        "anna@vann.example", mobile="+4799900066", orgnr=None, staff_roles=("administrator",)
    )
    anna = driver.actor(driver.log_in("anna@vann.example", "+4799900066", "operator"), "operator")
    assert driver.request(requested, anna).mobile_hint == ""


def test_identity_check_note_rejects_national_id_numbers(per: str) -> None:
    for output in ("ok", "Viste førerkort, fnr 018190 00049"):
        with pytest.raises(ValueError, match="checked"):
            ReleasePhone(person_id=per, checked=output)
    assert ReleasePhone(person_id=per, checked=CHECKED).checked == CHECKED


def test_roles_cannot_be_granted_within_a_day_of_a_mobile_change(
    driver: Driver, nora: Actor, per: str
) -> None:
    with begin(SYSTEM) as work:
        people.lock(work.session, nora.user_id).held_until = work.now + MOBILE_CHANGE_HOLD
    promoted = ChangeUserRoles(person_id=per, roles=["firm_admin"])
    assert isinstance(driver.refused(promoted, nora), OnHold)


@pytest.mark.parametrize("loses", ["login", "role"])
def test_former_administrators_open_invitations_are_withdrawn(
    driver: Driver, nora: Actor, loses: str
) -> None:
    per = driver.person(PER, mobile=PERS_MOBILE, name="Per Pump")
    accomplice = InviteUser(email="ny@muffe.example", roles=["firm_admin"])
    row = driver.request(accomplice, driver.actor(driver.log_in(PER, PERS_MOBILE)))
    lock, demote = LockUser(person_id=per), ChangeUserRoles(person_id=per, roles=["reader"])
    driver.request(lock if loses == "login" else demote, nora)
    [invitation] = driver.request(ListInvitations(), nora).items
    assert (invitation.invitation_id, invitation.state) == (row.invitation_id, "withdrawn")


def test_stale_role_update_is_rejected(driver: Driver, nora: Actor) -> None:
    per = driver.person(PER, mobile=PERS_MOBILE, firm_roles=("applicant",), name="Per Pump")
    [row] = driver.request(ListUsers(role="applicant"), nora).items
    driver.request(ChangeUserRoles(person_id=per, roles=["reader"], seen=row.version), nora)
    late = ChangeUserRoles(person_id=per, roles=["firm_admin"], seen=row.version)
    assert isinstance(driver.refused(late, nora), Overtaken)


def test_a_locked_last_administrator_can_be_removed(driver: Driver, nora: Actor) -> None:
    """The firm has had no active administrator since the utility locked this one."""
    about = {"person_id": nora.user_id, "firm_id": nora.firm_id}
    assert isinstance(driver.refused(RemoveUser(**about), driver.registrar()), LastAdministrator)
    driver.request(LockUser(**about), driver.registrar())
    driver.request(RemoveUser(**about), driver.registrar())
    assert driver.request(ListUsers(), driver.registrar()).items == []


def test_a_deactivated_account_is_listed_as_locked(driver: Driver, nora: Actor, per: str) -> None:
    driver.person(PER, orgnr=None, staff_roles=("caseworker",))
    with begin(SYSTEM) as work:
        Account.lock(work, per).deactivate(BERGEN)
    auditor = driver.registrar().model_copy(update={"roles": frozenset({"auditor"})})
    for request in (ListUsers, ListStaff):
        assert [
            row.person_id for row in driver.request(request(state="locked"), auditor).items
        ] == [per]
        assert per not in [
            row.person_id for row in driver.request(request(state="active"), auditor).items
        ]


def test_releasing_a_phone_ends_logins_without_a_mobile_number(
    driver: Driver, nora: Actor, per: str
) -> None:
    driver.request(ReleasePhone(person_id=per, checked=CHECKED), nora)
    attempt = driver.begin_login(PER).attempt
    enrolment = BeginMobileEnrolment(attempt=attempt, mobile="+4799900055", proof=driver.link(PER))
    driver.request(ReleasePhone(person_id=per, checked=CHECKED), nora)
    assert isinstance(driver.refused(enrolment), LoginExpired)


def test_the_identity_check_is_recorded_for_a_user_without_a_mobile_number(driver, nora):
    ola = driver.person("ola@muffe.example", mobile=None)
    driver.request(ReleasePhone(person_id=ola, checked=CHECKED), nora)
    assert driver.recorded("phone_released") == [{"person_id": ola, "checked": CHECKED}]
