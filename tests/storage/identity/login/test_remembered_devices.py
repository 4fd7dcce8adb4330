"""A session on a remembered device has no idle timeout, and lasts as long as the utility allows."""

from __future__ import annotations

import pytest

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Overtaken, RoleMissing
from services.identity.contract.errors import SessionEnded, StepUpNeeded, UserNotFound
from services.identity.contract.operations.factors import BeginPasskey
from services.identity.contract.operations.login import BeginLogin, CompleteFactor, GetLoginOptions
from services.identity.contract.operations.passwords import AskPasswordReset, ResetPassword
from services.identity.contract.operations.sessions import (
    ActFor,
    CheckSession,
    EndSession,
    ListSessions,
)
from services.identity.contract.operations.step_up import SendStepUpCode, StepUp
from services.identity.contract.operations.users import EndRememberedSessions, RemoveUser
from services.identity.contract.operations.utilities import GetRememberPolicy, SetRememberPolicy
from services.identity.contract.types.enums import Portal
from services.identity.contract.types.login import OpenedSession
from services.identity.login import sweeps
from tests.storage.identity.driver import BERGEN, OTHER_ORGNR, PASSWORD, SYSTEM, TRAINING, Driver

MINUTE, DAY = 60, 24 * 3600
OLA, OLAS_MOBILE = "ola@muffe.example", "+4799900002"


def administrator(utility: str = BERGEN) -> Actor:
    roles = frozenset({"administrator"})
    return Actor(audience="operator", user_id="ada", utility=utility, roles=roles)


def remember(driver: Driver, portal: Portal = "contractor") -> OpenedSession:
    step = driver.request(
        BeginLogin(email=OLA, password=PASSWORD, portal=portal, utility=BERGEN, remember=True)
    )
    return driver.request(
        CompleteFactor(attempt=step.attempt, method="sms", code=driver.code(OLAS_MOBILE))
    )


def is_open(driver: Driver, opened: OpenedSession) -> bool:
    try:
        driver.request(CheckSession(secret=opened.secret, portal="contractor"))
    except SessionEnded:
        return False
    return True


@pytest.fixture
def phone(driver: Driver, nora: Actor) -> OpenedSession:
    """The session of Ola, a fitter in Nora's firm, on his remembered phone."""
    driver.person(OLA, mobile=OLAS_MOBILE, firm_roles=("field_worker",), name="Ola Olsen")
    return remember(driver)


def test_session_survives_idle_days_but_use_does_not_extend_it(
    driver: Driver, phone: OpenedSession
) -> None:
    assert phone.idle_seconds == 30 * DAY
    assert round((phone.ends_at - clock.now()).total_seconds() / DAY) == 30
    ordinary = driver.log_in(OLA, OLAS_MOBILE)
    driver.later(15 * DAY)
    assert (is_open(driver, phone), is_open(driver, ordinary)) == (True, False)
    [row] = driver.request(ListSessions(), driver.actor(phone)).items
    assert (row.remembered_until, (row.seen_at - row.opened_at).days) == (phone.ends_at, 15)
    driver.later(15 * DAY - 5 * MINUTE)
    assert is_open(driver, phone)
    driver.later(5 * MINUTE)
    assert not is_open(driver, phone)


def test_sensitive_action_needs_a_step_up_which_leaves_the_device_remembered(
    driver: Driver, phone: OpenedSession
) -> None:
    driver.later(11 * MINUTE)
    ola = driver.actor(phone)
    assert isinstance(driver.refused(BeginPasskey(), ola), StepUpNeeded)
    driver.request(SendStepUpCode(), ola)
    rotated = driver.request(StepUp(method="sms", code=driver.code(OLAS_MOBILE)), ola)
    assert (rotated.remembered, rotated.ends_at) == (True, phone.ends_at)
    assert driver.request(BeginPasskey(), ola).public_key


def test_shorter_period_applies_at_once_and_a_longer_one_revives_nothing(
    driver: Driver, phone: OpenedSession
) -> None:
    driver.later(8 * DAY)
    newer = remember(driver)
    driver.request(SetRememberPolicy(days=1), administrator(TRAINING))
    assert is_open(driver, phone)
    driver.request(SetRememberPolicy(days=7), administrator())
    driver.request(SetRememberPolicy(days=90), administrator())
    assert (is_open(driver, phone), is_open(driver, newer)) == (False, True)
    driver.later(7 * DAY)
    assert not is_open(driver, newer)
    assert driver.recorded("remember_policy_set")[1] == {"before": {"days": 30}, "now": {"days": 7}}


def test_zero_days_restores_the_idle_timeout(driver: Driver, phone: OpenedSession) -> None:
    driver.request(SetRememberPolicy(days=0), administrator())
    assert driver.request(GetLoginOptions(portal="contractor", utility=BERGEN)).remember_days == 0
    assert not driver.request(CheckSession(secret=phone.secret, portal="contractor")).remembered
    assert not remember(driver).remembered
    driver.later(31 * MINUTE)
    assert not is_open(driver, phone)


def test_only_an_administrator_sets_the_period_and_no_edit_is_lost(driver: Driver) -> None:
    assert isinstance(driver.refused(SetRememberPolicy(days=1), driver.registrar()), RoleMissing)
    seen = driver.request(GetRememberPolicy(), administrator()).version
    driver.request(SetRememberPolicy(days=14, seen=seen), administrator())
    stale = SetRememberPolicy(days=7, seen=seen)
    assert isinstance(driver.refused(stale, administrator()), Overtaken)


def test_switching_utility_applies_its_period(driver: Driver, phone: OpenedSession) -> None:
    firm_id = driver.firm(utility=TRAINING)
    driver.person(OLA, mobile=OLAS_MOBILE, utility=TRAINING)
    driver.request(SetRememberPolicy(days=2), administrator(TRAINING))
    driver.request(ActFor(firm_id=firm_id, utility=TRAINING), driver.actor(phone))
    driver.later(DAY)
    assert is_open(driver, phone)
    driver.later(DAY)
    assert not is_open(driver, phone)


def test_staff_are_never_remembered(driver: Driver) -> None:
    driver.person(OLA, mobile=OLAS_MOBILE, orgnr=None, staff_roles=("caseworker",))
    opened = remember(driver, "operator")
    assert (opened.remembered, opened.idle_seconds) == (False, 15 * MINUTE)


def test_user_ends_it_from_another_device(driver: Driver, phone: OpenedSession) -> None:
    driver.request(
        EndSession(session_id=phone.session_id), driver.actor(driver.log_in(OLA, OLAS_MOBILE))
    )
    assert not is_open(driver, phone)


def test_own_firms_administrator_ends_remembered_sessions_only(
    driver: Driver, nora: Actor, phone: OpenedSession
) -> None:
    ordinary = driver.log_in(OLA, OLAS_MOBILE)
    end = EndRememberedSessions(person_id=phone.person.person_id, firm_id=nora.firm_id)
    driver.firm(OTHER_ORGNR)
    driver.person("kari@annet.example", mobile="+4799900003", orgnr=OTHER_ORGNR)
    other = driver.actor(driver.log_in("kari@annet.example", "+4799900003"))
    assert isinstance(driver.refused(end, other), UserNotFound)
    assert isinstance(driver.refused(end, driver.actor(ordinary)), RoleMissing)
    driver.request(end, nora)
    assert (is_open(driver, phone), is_open(driver, ordinary)) == (False, True)


def test_removal_from_the_firm_ends_it(driver: Driver, nora: Actor, phone: OpenedSession) -> None:
    driver.request(RemoveUser(person_id=phone.person.person_id), nora)
    assert not is_open(driver, phone)


def test_password_reset_ends_it(driver: Driver, phone: OpenedSession) -> None:
    driver.request(AskPasswordReset(email=OLA, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        sweeps.send_reset_links(work)
    driver.request(ResetPassword(token=driver.link(OLA), password="kumlokk-og-rist-88"))
    assert not is_open(driver, phone)
