"""A session on a remembered device has no idle timeout, and lasts as long as the utility allows."""

from __future__ import annotations

import pytest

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
from tests.storage.identity.desk import BERGEN, OTHER_ORGNR, PASSWORD, SYSTEM, TRAINING, Desk

MINUTE, DAY = 60, 24 * 3600
OLA, OLAS_MOBILE = "ola@muffe.example", "+4799900002"


def administrator(utility: str = BERGEN) -> Actor:
    roles = frozenset({"administrator"})
    return Actor(audience="operator", user_id="ada", utility=utility, roles=roles)


def remember(desk: Desk, portal: Portal = "contractor") -> OpenedSession:
    step = desk.ask(
        BeginLogin(email=OLA, password=PASSWORD, portal=portal, utility=BERGEN, remember=True)
    )
    return desk.ask(CompleteFactor(attempt=step.attempt, method="sms", code=desk.code(OLAS_MOBILE)))


def is_open(desk: Desk, opened: OpenedSession) -> bool:
    try:
        desk.ask(CheckSession(secret=opened.secret, portal="contractor"))
    except SessionEnded:
        return False
    return True


@pytest.fixture
def phone(desk: Desk, nora: Actor) -> OpenedSession:
    """The session of Ola, a fitter in Nora's firm, on his remembered phone."""
    desk.person(OLA, mobile=OLAS_MOBILE, firm_roles=("field_worker",), name="Ola Olsen")
    return remember(desk)


def test_session_survives_idle_days_but_use_does_not_extend_it(
    desk: Desk, phone: OpenedSession
) -> None:
    ordinary = desk.log_in(OLA, OLAS_MOBILE)
    desk.later(15 * DAY)
    assert (is_open(desk, phone), is_open(desk, ordinary)) == (True, False)
    [row] = desk.ask(ListSessions(), desk.actor(phone)).items
    assert (row.remembered_until, (row.seen_at - row.opened_at).days) == (phone.ends_at, 15)
    desk.later(15 * DAY - 5 * MINUTE)
    assert is_open(desk, phone)
    desk.later(5 * MINUTE)
    assert not is_open(desk, phone)


def test_sensitive_action_needs_a_step_up_which_leaves_the_device_remembered(
    desk: Desk, phone: OpenedSession
) -> None:
    desk.later(11 * MINUTE)
    ola = desk.actor(phone)
    assert isinstance(desk.refused(BeginPasskey(), ola), StepUpNeeded)
    desk.ask(SendStepUpCode(), ola)
    rotated = desk.ask(StepUp(method="sms", code=desk.code(OLAS_MOBILE)), ola)
    assert (rotated.remembered, rotated.ends_at) == (True, phone.ends_at)
    assert desk.ask(BeginPasskey(), ola).public_key


def test_shorter_period_applies_at_once_and_a_longer_one_revives_nothing(
    desk: Desk, phone: OpenedSession
) -> None:
    desk.later(8 * DAY)
    newer = remember(desk)
    desk.ask(SetRememberPolicy(days=1), administrator(TRAINING))
    assert is_open(desk, phone)
    desk.ask(SetRememberPolicy(days=7), administrator())
    desk.ask(SetRememberPolicy(days=90), administrator())
    assert (is_open(desk, phone), is_open(desk, newer)) == (False, True)
    desk.later(7 * DAY)
    assert not is_open(desk, newer)
    assert desk.recorded("remember_policy_set")[1] == {"before": {"days": 30}, "now": {"days": 7}}


def test_zero_days_restores_the_idle_timeout(desk: Desk, phone: OpenedSession) -> None:
    desk.ask(SetRememberPolicy(days=0), administrator())
    assert desk.ask(GetLoginOptions(portal="contractor", utility=BERGEN)).remember_days == 0
    assert not desk.ask(CheckSession(secret=phone.secret, portal="contractor")).remembered
    assert not remember(desk).remembered
    desk.later(31 * MINUTE)
    assert not is_open(desk, phone)


def test_only_an_administrator_sets_the_period_and_no_edit_is_lost(desk: Desk) -> None:
    assert isinstance(desk.refused(SetRememberPolicy(days=1), desk.registrar()), RoleMissing)
    seen = desk.ask(GetRememberPolicy(), administrator()).version
    desk.ask(SetRememberPolicy(days=14, seen=seen), administrator())
    stale = SetRememberPolicy(days=7, seen=seen)
    assert isinstance(desk.refused(stale, administrator()), Overtaken)


def test_switching_utility_applies_its_period(desk: Desk, phone: OpenedSession) -> None:
    firm_id = desk.firm(utility=TRAINING)
    desk.person(OLA, mobile=OLAS_MOBILE, utility=TRAINING)
    desk.ask(SetRememberPolicy(days=2), administrator(TRAINING))
    desk.ask(ActFor(firm_id=firm_id, utility=TRAINING), desk.actor(phone))
    desk.later(DAY)
    assert is_open(desk, phone)
    desk.later(DAY)
    assert not is_open(desk, phone)


def test_staff_are_never_remembered(desk: Desk) -> None:
    desk.person(OLA, mobile=OLAS_MOBILE, orgnr=None, staff_roles=("caseworker",))
    opened = remember(desk, "operator")
    assert (opened.remembered, opened.idle_seconds) == (False, 15 * MINUTE)


def test_user_ends_it_from_another_device(desk: Desk, phone: OpenedSession) -> None:
    desk.ask(EndSession(session_id=phone.session_id), desk.actor(desk.log_in(OLA, OLAS_MOBILE)))
    assert not is_open(desk, phone)


def test_own_firms_administrator_ends_remembered_sessions_only(
    desk: Desk, nora: Actor, phone: OpenedSession
) -> None:
    ordinary = desk.log_in(OLA, OLAS_MOBILE)
    end = EndRememberedSessions(person_id=phone.person.person_id, firm_id=nora.firm_id)
    desk.firm(OTHER_ORGNR)
    desk.person("kari@annet.example", mobile="+4799900003", orgnr=OTHER_ORGNR)
    other = desk.actor(desk.log_in("kari@annet.example", "+4799900003"))
    assert isinstance(desk.refused(end, other), UserNotFound)
    assert isinstance(desk.refused(end, desk.actor(ordinary)), RoleMissing)
    desk.ask(end, nora)
    assert (is_open(desk, phone), is_open(desk, ordinary)) == (False, True)


def test_removal_from_the_firm_ends_it(desk: Desk, nora: Actor, phone: OpenedSession) -> None:
    desk.ask(RemoveUser(person_id=phone.person.person_id), nora)
    assert not is_open(desk, phone)


def test_password_reset_ends_it(desk: Desk, phone: OpenedSession) -> None:
    desk.ask(AskPasswordReset(email=OLA, portal="contractor", utility=BERGEN))
    with begin(SYSTEM) as work:
        sweeps.send_reset_links(work)
    desk.ask(ResetPassword(token=desk.link(OLA), password="kumlokk-og-rist-88"))
    assert not is_open(desk, phone)
