"""Staff SSO login against a small real OIDC provider, including forged responses."""

from __future__ import annotations

import base64
import json
from collections.abc import Iterator
from urllib.parse import parse_qs, urlsplit

import pytest
from sqlalchemy import text

from services.chassis.db.transaction import begin
from services.identity.contract.errors import (
    LoginExpired,
    NoLoginProvider,
    ProviderDenied,
    ProviderUnavailable,
    SessionEnded,
    WrongLogin,
)
from services.identity.contract.operations.login import BeginLogin, CompleteFactor
from services.identity.contract.operations.login_provider import (
    BeginProviderLogin,
    GetStaffLogin,
)
from services.identity.contract.operations.sessions import CheckSession
from services.identity.login.store import oidc_client
from services.identity.login.sweeps import recheck_provider_accounts
from services.identity.people.account import Account
from services.identity.settings import identity_settings
from tests.storage.identity.driver import BERGEN, PASSWORD, SYSTEM, TRAINING, Driver
from tests.storage.identity.provider import ADA, EGIL, NILS, SIRI, UTA, Provider
from tests.unit.sandbox.outside import Portal, PortalServer

pytestmark = pytest.mark.slow


def test_new_user_gets_roles_from_claims(provider: Provider, driver: Driver) -> None:
    assert driver.request(GetStaffLogin(utility=BERGEN)).provider == "Bergen ID"
    actor = driver.actor(provider.opened(SIRI), portal="operator")
    assert (actor.audience, actor.name, actor.utility) == (
        "operator",
        "Siri Saksbehandler",
        BERGEN,
    )
    assert actor.roles == {"caseworker"}
    published = driver.published("person_changed")[-1]
    assert (published["email"], published["staff_roles"]) == (
        "siri@fjordby.example",
        ["caseworker"],
    )
    [vouched] = driver.recorded("provider_vouched.v1")
    assert vouched["proved_twice"] is True


def test_roles_follow_the_claims_at_each_login(provider: Provider, driver: Driver) -> None:
    first = driver.actor(provider.opened(SIRI), portal="operator")
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    again = driver.actor(provider.opened(SIRI), portal="operator")
    assert (again.user_id, again.roles) == (first.user_id, {"duty_officer"})


def test_provider_password_alone_requires_a_second_factor(
    provider: Provider, driver: Driver
) -> None:
    back = provider.log_in(EGIL)
    assert back.opened is None
    assert back.step is not None
    assert back.step.next == "enrol_mobile"
    assert driver.count("login_session") == 0
    assert driver.link("egil@fjordby.example")


def test_user_with_a_mobile_is_asked_for_the_portals_second_factor(
    provider: Provider, driver: Driver
) -> None:
    driver.firm()
    driver.person("egil@fjordby.example", mobile="+4799900009", name="Egil Enkel")
    step = provider.log_in(EGIL).step
    assert step is not None
    assert (step.next, step.hint) == ("factor", "")
    code = CompleteFactor(attempt=step.attempt, method="sms", code=driver.code("+4799900009"))
    actor = driver.actor(driver.request(code), portal="operator")
    assert actor.roles == {"caseworker"}


def test_one_person_is_staff_and_contractor_with_a_session_for_each(
    provider: Provider, driver: Driver
) -> None:
    driver.firm()
    driver.person("admin@rorlegger.example", mobile="+4799900007", name="Ada Rørvik")
    staff = provider.linked(ADA, "+4799900007")
    firm = driver.log_in("admin@rorlegger.example", "+4799900007")
    for_staff = driver.actor(staff, portal="operator")
    for_firm = driver.actor(firm)
    assert for_staff.user_id == for_firm.user_id
    assert (for_staff.roles, for_firm.roles) == ({"duty_officer"}, {"firm_admin"})
    assert for_staff.firm_id == ""
    for opened, other in ((staff, "contractor"), (firm, "operator")):
        request = CheckSession(secret=opened.secret, portal=other)  # type: ignore[arg-type] # valid portal
        assert isinstance(driver.refused(request), SessionEnded)


def test_user_without_the_required_role_is_denied(provider: Provider, driver: Driver) -> None:
    assert isinstance(provider.refuses(NILS), ProviderDenied)
    provider.change(SIRI, groups=["va-saksbehandler"])
    assert isinstance(provider.refuses(SIRI), ProviderDenied)
    assert driver.count("person") == 0


def test_unverified_address_cannot_take_over_an_account(provider: Provider, driver: Driver) -> None:
    """Uta claims a caseworker's address and would get that account without the check."""
    driver.person("saksbehandler@vann.example", orgnr=None, staff_roles=("caseworker",))
    assert isinstance(provider.refuses(UTA), ProviderDenied)


def test_sso_granted_position_cannot_be_used_by_password_login(
    provider: Provider, driver: Driver
) -> None:
    driver.firm()
    driver.person("siri@fjordby.example", mobile="+4799900008", name="Siri Saksbehandler")
    provider.linked(SIRI, "+4799900008")
    login = BeginLogin(
        email="siri@fjordby.example", password=PASSWORD, portal="operator", utility=BERGEN
    )
    assert isinstance(driver.refused(login), WrongLogin)
    assert driver.begin_login("siri@fjordby.example").next == "factor"


def test_lost_role_removes_position_and_sessions_at_next_login(
    provider: Provider, driver: Driver
) -> None:
    driver.person("saks@vann.example", orgnr=None, staff_roles=("caseworker",))
    opened = provider.opened(SIRI)
    provider.change(SIRI, groups=["skole"])
    sent = provider.send()
    refusal = driver.refused(provider.back(sent, provider.choose(sent, SIRI)))
    assert isinstance(refusal, ProviderDenied)
    request = CheckSession(secret=opened.secret, portal="operator")
    assert isinstance(driver.refused(request), SessionEnded)
    assert driver.published("session_ended")[-1]["session_id"] == opened.session_id
    assert driver.published("person_changed")[-1]["staff_roles"] == []
    [ended] = driver.recorded("provider_access_ended.v1")
    assert (ended["person_id"], ended["why"]) == (opened.person.person_id, "no_role")
    assert driver.log_in("saks@vann.example", portal="operator").person.staff_roles == [
        "caseworker"
    ]


@pytest.mark.parametrize("change", [{"removed": True}, {"groups": ["skole"]}])
def test_periodic_recheck_removes_a_user_removed_at_the_provider(
    provider: Provider, driver: Driver, change: dict[str, object]
) -> None:
    opened = provider.opened(SIRI)
    provider.change(SIRI, **change)
    assert recheck_provider_accounts() == 0
    driver.later(301)
    assert recheck_provider_accounts() == 1
    request = CheckSession(secret=opened.secret, portal="operator")
    assert isinstance(driver.refused(request), SessionEnded)
    assert recheck_provider_accounts() == 0


def test_recheck_updates_roles_and_tolerates_a_provider_outage(
    provider: Provider, driver: Driver
) -> None:
    opened = provider.opened(SIRI)
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])
    driver.later(301)
    assert recheck_provider_accounts() == 1
    assert driver.actor(opened, portal="operator").roles == {"duty_officer"}
    provider.sandbox.fault("oidc", "500")
    driver.later(240)
    driver.actor(opened, portal="operator")
    driver.later(61)
    assert recheck_provider_accounts() == 0
    assert driver.actor(opened, portal="operator").roles == {"duty_officer"}


def test_deactivated_account_cannot_log_in_through_sso(provider: Provider, driver: Driver) -> None:
    siri = provider.opened(SIRI).person.person_id
    with begin(SYSTEM) as work:
        Account.lock(work, siri).deactivate(BERGEN)
    sent = provider.send()
    refusal = driver.refused(provider.back(sent, provider.choose(sent, SIRI)))
    assert isinstance(refusal, ProviderDenied)
    assert len(driver.recorded("provider_vouched.v1")) == 1


def test_deactivated_account_is_not_linked(provider: Provider, driver: Driver) -> None:
    siri = driver.person("siri@fjordby.example", orgnr=None, staff_roles=("caseworker",))
    with begin(SYSTEM) as work:
        Account.lock(work, siri).deactivate(BERGEN)
    assert isinstance(provider.refuses(SIRI), ProviderDenied)
    assert driver.published("code_issued") == []


def test_id_token_older_than_ten_minutes_is_rejected(provider: Provider, driver: Driver) -> None:
    """The clock skew allowance alone would accept the token as not yet expired."""
    driver.later(602)
    assert isinstance(provider.refuses(SIRI), ProviderDenied)


@pytest.fixture(scope="module")
def stranger() -> Iterator[Portal]:
    """An HTTP server with scripted responses."""
    server = PortalServer()
    yield server.portal
    server.close()


@pytest.mark.usefixtures("provider")
@pytest.mark.parametrize(
    ("status", "changes", "believed"),
    [
        (200, {}, True),
        (302, {}, False),
        (200, {"issuer": "https://login.example"}, False),
        (200, {"token_endpoint": "ftp://login.example/token"}, False),
    ],
)
def test_invalid_discovery_document_prevents_the_redirect(
    driver: Driver, stranger: Portal, status: int, changes: dict[str, str], believed: bool
) -> None:
    issuer = stranger.url.replace("localhost", "127.0.0.1")
    configured = {"utility": BERGEN, "name": "Bergen ID", "issuer": issuer, "client_id": "portal"}
    driver.monkeypatch.setenv("OIDC_PROVIDERS", json.dumps([configured]))
    identity_settings.cache_clear()
    own = dict.fromkeys(("issuer", "authorization_endpoint", "token_endpoint", "jwks_uri"), issuer)
    stranger.will_answer("/.well-known/openid-configuration", (status, json.dumps(own | changes)))
    begun = BeginProviderLogin(utility=BERGEN)
    if believed:
        assert driver.request(begun).address.startswith(issuer)
    else:
        assert isinstance(driver.refused(begun), ProviderUnavailable)


FORGED = [
    "wrong-nonce",
    "wrong-aud",
    "wrong-issuer",
    "wrong-key",
    "unknown-kid",
    "expired",
    "alg-none",
]


@pytest.mark.parametrize("mode", FORGED)
def test_forged_id_token_is_rejected(provider: Provider, driver: Driver, mode: str) -> None:
    provider.sandbox.fault("oidc", mode, count=1)
    assert isinstance(provider.refuses(SIRI), ProviderDenied)
    assert driver.count("person") == 0
    provider.sandbox.fault("oidc", "none")
    oidc_client.clear_cache()
    assert provider.opened(SIRI).secret


@pytest.mark.parametrize("mode", FORGED)
def test_forged_id_token_would_be_accepted_without_the_checks(
    provider: Provider, mode: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    provider.sandbox.fault("oidc", mode, count=1)

    def read(_provider: object, id_token: str, *_: object) -> dict[str, object]:
        body = id_token.split(".")[1]
        claims: dict[str, object] = json.loads(base64.urlsafe_b64decode(body + "=="))
        return claims

    monkeypatch.setattr(oidc_client, "_verify_id_token", read)
    assert provider.opened(SIRI).secret


@pytest.mark.parametrize("mode", ["429", "500"])
def test_failing_provider_is_reported_unavailable_and_not_retried(
    provider: Provider, mode: str
) -> None:
    sent = provider.send()
    brought = provider.choose(sent, SIRI)
    provider.sandbox.fault("oidc", mode)
    refusal = provider.driver.refused(provider.back(sent, brought))
    assert isinstance(refusal, ProviderUnavailable)
    assert isinstance(
        provider.driver.refused(BeginProviderLogin(utility=BERGEN)), ProviderUnavailable
    )


@pytest.mark.parametrize("change", ["state", "code", "iss", "no code"])
def test_callback_must_match_the_authorisation_request(
    provider: Provider, driver: Driver, change: str
) -> None:
    sent = provider.send()
    brought = provider.choose(sent, SIRI)
    if change == "no code":
        brought = {"state": brought["state"], "error": "access_denied"}
        provider.sandbox.fault("oidc", "500")  # a cancelled login needs no token request
    else:
        brought[change] = "https://elsewhere.example"
    assert isinstance(driver.refused(provider.back(sent, brought)), ProviderDenied)
    assert isinstance(
        driver.refused(provider.back(sent, provider.choose(sent, SIRI))), LoginExpired
    )


def test_callback_from_another_browser_is_rejected(provider: Provider, driver: Driver) -> None:
    """Login CSRF: Siri's browser is lured into an attacker's login, or the reverse."""
    mine, theirs = provider.send(), provider.send()
    assert isinstance(
        driver.refused(provider.back(mine, provider.choose(theirs, SIRI))), ProviderDenied
    )
    stolen = provider.choose(theirs, SIRI) | {"state": ""}
    fresh = provider.send()
    state = parse_qs(urlsplit(fresh.address).query)["state"][0]
    injected = provider.back(fresh, stolen | {"state": state})
    assert isinstance(driver.refused(injected), ProviderDenied)
    assert driver.count("login_session") == 0


def test_replayed_or_late_callback_is_rejected(provider: Provider, driver: Driver) -> None:
    sent = provider.send()
    request = provider.back(sent, provider.choose(sent, SIRI))
    assert driver.request(request).opened
    assert isinstance(driver.refused(request), LoginExpired)
    late = provider.send()
    driver.later(601)
    assert isinstance(driver.refused(provider.back(late, {"code": "x"})), LoginExpired)


def test_utility_without_a_provider_reports_none(provider: Provider, driver: Driver) -> None:
    assert driver.request(GetStaffLogin(utility=TRAINING)).provider == ""
    assert isinstance(driver.refused(BeginProviderLogin(utility=TRAINING)), NoLoginProvider)
    driver.monkeypatch.setenv("OIDC_CLIENT_SECRETS", "{}")
    identity_settings.cache_clear()
    assert isinstance(driver.refused(BeginProviderLogin(utility=BERGEN)), NoLoginProvider)


def test_stored_data_is_not_enough_to_complete_a_login(provider: Provider, driver: Driver) -> None:
    sent = provider.send()
    requested = parse_qs(urlsplit(sent.address).query)
    assert requested["code_challenge_method"] == ["S256"]
    provider.opened(SIRI)
    with begin(SYSTEM) as work:
        whole = "SELECT database_to_xml(true, false, '')::text"
        kept = str(work.session.connection().exec_driver_sql(whole).scalar_one())
    for secret in (sent.attempt, requested["state"][0], requested["nonce"][0]):
        assert secret not in kept


@pytest.mark.parametrize(
    ("change", "checks"),
    [("SELECT 1", 1), ("DELETE FROM staff", 0), ("UPDATE staff SET locked_at = now()", 0)],
)
def test_present_staff_without_a_session_are_rechecked_hourly(
    provider: Provider, driver: Driver, change: str, checks: int
) -> None:
    """A recheck must not give back a position that an administrator has taken away."""
    provider.opened(SIRI)
    with begin(SYSTEM) as work:
        work.session.execute(text("UPDATE login_session SET ended_at = now()"))
        work.session.execute(text(change))
    driver.later(3500)
    assert recheck_provider_accounts() == 0
    driver.later(101)
    assert recheck_provider_accounts() == checks
