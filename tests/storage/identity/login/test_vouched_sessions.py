"""Limits on what one utility's SSO provider can do with a user's account.

The provider's operator, or an attacker who controls it, can assert any address and any
authentication method.
"""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import pytest

from services.chassis.messages import Actor, Request
from services.identity.contract.errors import (
    CalendarAddressNotFound,
    LinkExpired,
    ProviderDenied,
    SessionEnded,
    SessionNotFound,
    StepUpNeeded,
    UnknownUtility,
)
from services.identity.contract.operations.calendars import (
    CheckCalendarAddress,
    MakeCalendarAddress,
)
from services.identity.contract.operations.factors import BeginPasskey, BeginTotp, MakeRecoveryCodes
from services.identity.contract.operations.invitations import AcceptInvitation, InviteStaff
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.mobile import BeginMobileChange
from services.identity.contract.operations.people import GetMe, UpdateMe
from services.identity.contract.operations.practice import EnterPractice, OpenPractice
from services.identity.contract.operations.privacy import EraseMe, ExportMe
from services.identity.contract.operations.sessions import (
    ActFor,
    CheckSession,
    EndEverySession,
    EndSession,
    ListSecurityEvents,
    ListSessions,
)
from services.identity.contract.operations.step_up import SendStepUpCode, StepUp
from services.identity.contract.types.login import OpenedSession
from services.identity.login.sweeps import recheck_provider_accounts
from tests.storage.identity.driver import BERGEN, OTHER_ORGNR, TRAINING, Driver
from tests.storage.identity.invited import invited, joining, token
from tests.storage.identity.provider import ADA, SIRI, Provider

pytestmark = pytest.mark.slow

EMAIL, MOBILE = "admin@rorlegger.example", "+4799900007"


@pytest.fixture
def ada(provider: Provider, driver: Driver) -> Driver:
    """Ada is a firm administrator and editor at one utility, and has SSO access to the other."""
    driver.firm()
    driver.person(EMAIL, mobile=MOBILE, name="Ada Rørvik")
    driver.person(mobile="+4799900006")
    driver.person(EMAIL, orgnr=None, utility=TRAINING, staff_roles=("editor",), name="Ada Rørvik")
    provider.linked(ADA, MOBILE)
    return driver


def vouched(provider: Provider) -> tuple[OpenedSession, Actor]:
    opened = provider.opened(ADA)
    return opened, provider.driver.actor(opened, "operator")


def test_sso_session_is_limited_to_the_providers_utility(provider: Provider, ada: Driver) -> None:
    opened, actor = vouched(provider)
    assert isinstance(ada.refused(ActFor(firm_id="", utility=TRAINING), actor), UnknownUtility)
    checked = ada.request(CheckSession(secret=opened.secret, portal="operator"))
    assert (checked.actor.utility, checked.actor.roles) == (BERGEN, {"duty_officer"})
    assert checked.choices == []
    assert ada.request(GetMe(), actor).firms == opened.person.firms == []


def test_sso_position_is_closed_to_password_login_despite_other_positions(
    ada: Driver,
) -> None:
    opened = ada.log_in(EMAIL, MOBILE, portal="operator")
    actor = ada.actor(opened, "operator")
    assert (actor.utility, actor.roles) == (TRAINING, {"editor"})
    assert isinstance(ada.refused(ActFor(firm_id="", utility=BERGEN), actor), UnknownUtility)
    assert ada.request(CheckSession(secret=opened.secret, portal="operator")).choices == []


def test_removal_at_one_utility_leaves_position_and_session_at_another(
    provider: Provider, ada: Driver
) -> None:
    elsewhere = ada.log_in(EMAIL, MOBILE, portal="operator")
    provider.change(ADA, groups=["skole"])
    sent = provider.send()
    refusal = ada.refused(provider.back(sent, provider.choose(sent, ADA)))
    provider.change(ADA, groups=["va-ansatt", "va-vakt"])
    assert isinstance(refusal, ProviderDenied)
    actor = ada.actor(elsewhere, "operator")
    assert (actor.utility, actor.roles) == (TRAINING, {"editor"})


@pytest.mark.parametrize("groups", [["skole"], ["va-ansatt", "va-vakt"]], ids=["gone", "demoted"])
def test_former_administrators_invitations_are_withdrawn(
    provider: Provider, driver: Driver, groups: list[str]
) -> None:
    friend = "venn@fjordby.example"
    provider.change(SIRI, groups=["va-ansatt", "va-administrator"])
    siri = driver.actor(provider.opened(SIRI), "operator")
    driver.request(InviteStaff(email=friend, roles=["administrator"]), siri)
    provider.change(SIRI, groups=["va-ansatt", "va-administrator", "va-vakt"])
    provider.opened(SIRI)
    driver.request(joining(token(driver, friend)))
    provider.change(SIRI, groups=groups)
    with suppress(ProviderDenied):
        provider.log_in(SIRI)
    assert isinstance(driver.refused(joining(token(driver, friend))), LinkExpired)


def test_removal_revokes_the_calendar_url_permanently(provider: Provider, driver: Driver) -> None:
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    made = driver.request(MakeCalendarAddress(), driver.actor(provider.opened(SIRI), "operator"))
    fetch = CheckCalendarAddress(secret=made.secret, portal="operator")
    driver.request(fetch)
    provider.change(SIRI, groups=["skole"])
    with pytest.raises(ProviderDenied):
        provider.log_in(SIRI)
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    provider.opened(SIRI)
    assert isinstance(driver.refused(fetch), CalendarAddressNotFound)


def test_claimed_address_does_not_open_an_existing_account(
    provider: Provider, driver: Driver
) -> None:
    """Siri's provider account is given the address of a user at another utility."""
    email = "redaktor@ovingsvann.example"
    driver.person(email, mobile=MOBILE, orgnr=None, utility=TRAINING, staff_roles=("editor",))
    provider.change(SIRI, email=email)
    published = len(driver.published("person_changed"))
    back = provider.log_in(SIRI)
    assert back.opened is None
    assert back.step is not None
    assert (back.step.next, back.step.hint) == ("factor", "")
    assert driver.count("provider_account") == 0
    assert len(driver.published("person_changed")) == published


def test_the_owners_factor_links_the_account_and_later_logins_need_none(
    provider: Provider, ada: Driver
) -> None:
    assert ada.count("provider_account") == 1
    assert vouched(provider)[1].roles == {"duty_officer"}


OWN: dict[str, Request[Any]] = {
    "data": ExportMe(),
    "erasure": EraseMe(),
    "name": UpdateMe(name="Noen Andre"),
    "app": BeginTotp(),
    "passkey": BeginPasskey(),
    "codes on paper": MakeRecoveryCodes(),
    "mobile": BeginMobileChange(mobile="+4799900099"),
}


@pytest.mark.parametrize("what", OWN)
def test_account_changes_require_the_users_own_factor(
    provider: Provider, ada: Driver, what: str
) -> None:
    opened, actor = vouched(provider)
    assert isinstance(ada.refused(OWN[what], actor), StepUpNeeded)
    ada.later(90)
    ada.request(SendStepUpCode(), actor)
    again = ada.request(StepUp(method="sms", code=ada.code(MOBILE)), actor)
    assert again.session_id == opened.session_id
    ada.request(OWN[what], actor)


def test_sso_session_cannot_accept_an_invitation_elsewhere(provider: Provider, ada: Driver) -> None:
    other = ada.firm(OTHER_ORGNR)
    invited(ada, ada.stepped_up_registrar(), EMAIL, firm_id=other)
    accept = AcceptInvitation(token=token(ada, EMAIL))
    assert isinstance(ada.refused(accept, vouched(provider)[1]), StepUpNeeded)
    assert ada.request(accept, ada.actor(ada.log_in(EMAIL, MOBILE))).firm_id == other


def test_sso_session_cannot_see_or_end_sessions_elsewhere(provider: Provider, ada: Driver) -> None:
    firm = ada.log_in(EMAIL, MOBILE)
    opened, actor = vouched(provider)
    assert {row.portal for row in ada.request(ListSessions(), actor).items} == {"operator"}
    events = ada.request(ListSecurityEvents(), actor).items
    ada.later(90)
    ada.log_in(EMAIL, MOBILE, portal="operator")
    assert ada.request(ListSecurityEvents(), actor).items == events, "a login at the other utility"
    assert {event.portal for event in events} == {"operator"}
    elsewhere = EndSession(session_id=firm.session_id)
    assert isinstance(ada.refused(elsewhere, actor), SessionNotFound)
    earlier = next(row for row in ada.request(ListSessions(), actor).items if not row.current)
    ada.request(EndSession(session_id=earlier.session_id), actor)
    ada.request(EndEverySession(), actor)
    assert ada.actor(firm).name == "Ada Rørvik"
    ended = CheckSession(secret=opened.secret, portal="operator")
    assert isinstance(ada.refused(ended), SessionEnded)
    ada.later(301)
    assert recheck_provider_accounts() == 0, "who works for a firm alone is not asked about"


def test_sso_created_account_cannot_add_its_own_factors(provider: Provider, driver: Driver) -> None:
    """The address may belong to another person, who would inherit the planted factor."""
    actor = driver.actor(provider.opened(SIRI), "operator")
    for planted in (BeginMobileChange(mobile="+4799900099"), BeginTotp(), BeginPasskey()):
        assert isinstance(driver.refused(planted, actor), StepUpNeeded)
    assert driver.request(ExportMe(), actor).profile.email == "siri@fjordby.example"
    [error] = driver.refused(SendStepUpCode(), actor).errors
    assert (error.field, error.code) == ("method", "not_set_up")


def test_portal_factor_at_sso_login_counts_as_the_users_own(
    provider: Provider, ada: Driver
) -> None:
    ada.log_in(EMAIL, MOBILE)
    provider.change(ADA, amr=["pwd"])
    step = provider.log_in(ADA).step
    provider.change(ADA, amr=["pwd", "mfa"])
    assert step is not None
    code = CompleteFactor(attempt=step.attempt, method="sms", code=ada.code(MOBILE))
    actor = ada.actor(ada.request(code), "operator")
    assert ada.request(ExportMe(), actor).profile.email == EMAIL
    assert isinstance(ada.refused(ActFor(firm_id="", utility=TRAINING), actor), UnknownUtility)
    assert {row.portal for row in ada.request(ListSessions(), actor).items} == {
        "operator",
        "contractor",
    }


def test_removal_ends_the_practice(provider: Provider, driver: Driver) -> None:
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    door = driver.request(OpenPractice(), driver.actor(provider.opened(SIRI), "operator"))
    secret = driver.request(EnterPractice(ticket=door.ticket)).secret
    provider.change(SIRI, groups=["skole"])
    with pytest.raises(ProviderDenied):
        provider.log_in(SIRI)
    assert driver.refused(CheckSession(secret=secret, portal="operator")).code == "SessionEnded"
