"""SSO faults: only a removal at the provider removes a role; misconfiguration raises an alarm."""

from __future__ import annotations

import pytest

from services.chassis import http_client
from services.chassis.db.transaction import begin
from services.identity.contract.errors import ProviderDenied, ProviderUnavailable
from services.identity.contract.operations.calendars import (
    CheckCalendarAddress,
    MakeCalendarAddress,
)
from services.identity.contract.operations.staff import ListStaff
from services.identity.login.store import oidc_client, oidc_endpoints, provider_logins
from services.identity.login.sweeps import recheck_provider_accounts
from services.identity.people.account import Account
from tests.storage.identity.driver import BERGEN, SYSTEM, Driver
from tests.storage.identity.provider import (
    SIRI,
    Provider,
    configure,
    faults,
    is_open,
    published_roles,
    recheck,
    set_secret,
)

pytestmark = pytest.mark.slow


def test_expired_sso_session_ends_only_the_portal_session(
    provider: Provider, driver: Driver
) -> None:
    opened = provider.opened(SIRI)
    calendar = driver.request(MakeCalendarAddress(), driver.actor(opened, "operator"))
    provider.change(SIRI, end_session=True)
    recheck(driver)
    assert not is_open(driver, opened)
    assert (published_roles(driver), faults()) == (["caseworker"], set())
    assert driver.request(CheckCalendarAddress(secret=calendar.secret, portal="operator"))
    assert is_open(driver, provider.opened(SIRI))


@pytest.mark.parametrize("change", [{"removed": True}, {"groups": ["skole"]}], ids=str)
def test_a_removal_at_the_provider_removes_the_role(
    provider: Provider, driver: Driver, change: dict[str, object]
) -> None:
    opened = provider.opened(SIRI)
    provider.change(SIRI, **change)
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver), faults()) == (False, [], set())


@pytest.mark.parametrize(
    ("change", "setting"),
    [
        ({"overage": True}, "OIDC_PROVIDERS.roles_claim"),
        ({"groups": []}, "OIDC_PROVIDERS.roles_claim"),
        ({"consented": False}, "OIDC_PROVIDERS.scopes"),
    ],
    ids=["overage", "missing-claim", "no-consent"],
)
@pytest.mark.parametrize("at_login", [False, True], ids=["recheck", "login"])
def test_unreadable_roles_are_retained_and_raise_the_alarm(
    provider: Provider, driver: Driver, change: dict[str, object], setting: str, *, at_login: bool
) -> None:
    opened = provider.opened(SIRI)
    provider.change(SIRI, **change)
    if at_login:
        sent = provider.send()
        refusal = driver.refused(provider.back(sent, provider.choose(sent, SIRI)))
        assert isinstance(refusal, ProviderDenied)
    else:
        recheck(driver)
        assert not is_open(driver, opened)
    assert (published_roles(driver), faults()) == (["caseworker"], {setting})


def test_an_employee_who_never_had_a_role_raises_no_alarm(provider: Provider) -> None:
    provider.change(SIRI, groups=[])
    assert isinstance(provider.refuses(SIRI), ProviderDenied)
    assert faults() == set()


def test_an_overage_at_the_first_login_raises_the_alarm(provider: Provider) -> None:
    provider.change(SIRI, overage=True)
    assert isinstance(provider.refuses(SIRI), ProviderDenied)
    assert faults() == {"OIDC_PROVIDERS.roles_claim"}


def test_a_wrong_client_secret_changes_nothing_and_raises_the_alarm(
    provider: Provider, driver: Driver
) -> None:
    opened = provider.opened(SIRI)
    sent = provider.send()
    set_secret(driver, "expired")
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (True, ["caseworker"])
    assert faults() == {"OIDC_CLIENT_SECRETS"}
    refusal = driver.refused(provider.back(sent, provider.choose(sent, SIRI)))
    assert isinstance(refusal, ProviderUnavailable)
    set_secret(driver, "a-made-up-secret")
    provider.change(SIRI, removed=True)
    recheck(driver)
    assert published_roles(driver) == []


def test_a_missing_client_secret_removes_no_role(provider: Provider, driver: Driver) -> None:
    provider.opened(SIRI)
    set_secret(driver, None)
    recheck(driver)
    assert (published_roles(driver), faults()) == (["caseworker"], {"OIDC_CLIENT_SECRETS"})


@pytest.mark.parametrize("mode", ["unknown-kid", "expired", "wrong-issuer"])
def test_an_id_token_that_fails_verification_removes_no_role(
    provider: Provider, driver: Driver, mode: str
) -> None:
    opened = provider.opened(SIRI)
    provider.sandbox.fault("oidc", mode)
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (True, ["caseworker"])
    assert faults() == {"OIDC_PROVIDERS.issuer"}


def test_a_refresh_token_is_not_sent_to_another_issuer(provider: Provider, driver: Driver) -> None:
    opened = provider.opened(SIRI)
    configure(driver, issuer=f"{provider.sandbox.url}/another")
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (False, ["caseworker"])
    assert f"{provider.sandbox.url}/another" not in oidc_client._caches


def test_a_wrong_issuer_raises_the_alarm(provider: Provider, driver: Driver) -> None:
    configure(driver, issuer=f"{provider.sandbox.url}/another")
    with pytest.raises(ProviderUnavailable):
        provider.send()
    assert faults() == {"OIDC_PROVIDERS.issuer"}


def test_a_former_staff_member_without_roles_raises_no_alarm(provider, driver):
    provider.opened(SIRI)
    provider.change(SIRI, groups=["skole"])
    recheck(driver)
    provider.change(SIRI, groups=[])
    with pytest.raises(ProviderDenied):
        provider.log_in(SIRI)
    assert faults() == set()


def after_call(driver, module, name, action):
    """Run `action` on each result of a function, before its caller gets the result."""
    original = getattr(module, name)

    def call(*args, **kwargs):
        result = original(*args, **kwargs)
        action(result)
        return result

    driver.monkeypatch.setattr(module, name, call)


@pytest.mark.parametrize(
    ("scope", "alarms"), [("", set()), ("offline_access", {"OIDC_PROVIDERS.scopes"})]
)
def test_a_missing_refresh_token_raises_the_alarm_only_if_requested(
    provider, driver, scope, alarms
):
    configure(driver, scopes=f"openid profile email {scope}")
    after_call(driver, oidc_endpoints, "request_tokens", lambda got: got.pop("refresh_token", None))
    opened = provider.opened(SIRI)
    recheck(driver)
    assert (is_open(driver, opened), faults()) == (True, alarms)


@pytest.mark.parametrize("status", [429, 500])
def test_an_outage_status_outweighs_the_error_in_the_body(provider, driver, status):
    opened = provider.opened(SIRI)
    provider.change(SIRI, removed=True)
    after_call(driver, http_client, "request", lambda got: setattr(got, "status_code", status))
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (True, ["caseworker"])


def test_signing_keys_in_an_error_response_are_not_trusted(provider, driver):
    def fail_keys(response):
        if "keys" in response.json():
            response.status_code = 404

    after_call(driver, http_client, "request", fail_keys)
    assert isinstance(provider.refuses(SIRI), ProviderUnavailable)


def test_refreshed_claims_about_another_person_end_the_session(provider, driver):
    opened = provider.opened(SIRI)
    after_call(driver, oidc_client, "refresh", lambda got: got.claims.update(sub="another"))
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (False, ["caseworker"])


def test_a_login_during_a_recheck_outweighs_its_result(provider, driver):
    provider.opened(SIRI)
    provider.change(SIRI, end_session=True)
    newer = []
    after_call(driver, oidc_client, "refresh", lambda _: newer.append(provider.opened(SIRI)))
    recheck(driver)
    assert is_open(driver, newer[0])


def test_an_account_deactivated_during_a_recheck_gets_no_new_role(provider, driver):
    siri = provider.opened(SIRI).person.person_id
    provider.change(SIRI, groups=["va-ansatt", "va-vakt"])

    def deactivate(_):
        with begin(SYSTEM) as work:
            Account.lock(work, siri).deactivate(BERGEN)

    after_call(driver, oidc_client, "refresh", deactivate)
    recheck(driver)
    auditor = driver.registrar().model_copy(update={"roles": frozenset({"auditor"})})
    assert driver.request(ListStaff(), auditor).items[0].roles == ["caseworker"]


def test_two_replicas_do_not_recheck_the_same_account(provider, driver):
    provider.opened(SIRI)
    driver.later(301)
    with begin(SYSTEM) as work:
        assert provider_logins.next_due(work.session, work.now, work.now)
        assert recheck_provider_accounts() == 0
