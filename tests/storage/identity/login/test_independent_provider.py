"""Staff login against `oidc-provider`, an OpenID Connect implementation that we did not write."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest

from services.identity.contract.errors import ProviderUnavailable
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.login_provider import (
    BeginProviderLogin,
    CompleteProviderLogin,
)
from services.identity.contract.types.login import OpenedSession
from services.identity.login.store import oidc_client
from tests.storage.identity.driver import BERGEN, Driver
from tests.storage.identity.provider import (
    OPERATOR,
    configure,
    faults,
    is_open,
    published_roles,
    recheck,
    set_secret,
)
from tests.support.servers.oidc import CLIENT_ID, CLIENT_SECRET, OidcServer, oidc_server

EMAIL, MOBILE = "kari@vann.example", "+4799900008"
KARI = {"name": "Kari Vakt", "email": EMAIL, "email_verified": True, "roles": ["vakt"]}


@pytest.fixture(scope="module")
def running() -> Iterator[OidcServer]:
    with oidc_server(f"{OPERATOR}/logg-inn/tilbyder/svar") as server:
        yield server


@pytest.fixture
def server(running: OidcServer, driver: Driver) -> Iterator[OidcServer]:
    """Kari has an account at the provider, and one with a mobile number here."""
    configured = {
        "utility": BERGEN,
        "name": "Bergen ID",
        "issuer": running.issuer,
        "client_id": CLIENT_ID,
        "prompt": "consent",
        "roles": {"vakt": ["duty_officer"], "sak": ["caseworker"]},
    }
    driver.monkeypatch.setenv("OIDC_PROVIDERS", json.dumps([configured]))
    driver.monkeypatch.setenv("OPERATOR_URL", OPERATOR)
    set_secret(driver, CLIENT_SECRET)
    running.set_account("kari", KARI)
    driver.firm()
    driver.person(EMAIL, mobile=MOBILE, name="Kari Vakt")
    oidc_client.clear_cache()
    yield running
    oidc_client.clear_cache()


def callback(server: OidcServer, driver: Driver) -> CompleteProviderLogin:
    sent = driver.request(BeginProviderLogin(utility=BERGEN))
    query = server.log_in(sent.address, "kari")
    return CompleteProviderLogin(
        attempt=sent.attempt, state=query["state"], code=query["code"], issuer=query["iss"]
    )


def log_in(server: OidcServer, driver: Driver) -> OpenedSession:
    step = driver.request(callback(server, driver)).step
    assert step is not None
    return driver.request(
        CompleteFactor(attempt=step.attempt, method="sms", code=driver.code(MOBILE))
    )


def test_login_reads_the_claims_that_only_userinfo_has(server: OidcServer, driver: Driver) -> None:
    assert driver.actor(log_in(server, driver), "operator").roles == {"duty_officer"}
    assert faults() == set()


def test_roles_follow_through_rotating_refresh_tokens(server: OidcServer, driver: Driver) -> None:
    opened = log_in(server, driver)
    for claim, role in (("sak", "caseworker"), ("vakt", "duty_officer")):
        server.set_account("kari", KARI | {"roles": [claim]})
        recheck(driver)
        assert driver.actor(opened, "operator").roles == {role}


def test_a_missing_refresh_token_raises_the_alarm(server: OidcServer, driver: Driver) -> None:
    """This provider ignores `offline_access` without `prompt=consent` (OpenID Connect Core, 11)."""
    configure(driver, prompt="")
    assert is_open(driver, log_in(server, driver))
    assert faults() == {"OIDC_PROVIDERS.scopes"}


@pytest.mark.parametrize("deleted", [False, True], ids=["session-ended", "account-deleted"])
def test_invalid_grant_ends_the_session_and_retains_the_role(
    server: OidcServer, driver: Driver, *, deleted: bool
) -> None:
    """An ended session and a deleted account both give `invalid_grant`.

    An administrator must therefore remove the role of an employee who has left.
    """
    opened = log_in(server, driver)
    if deleted:
        server.set_account("kari", None)
    else:
        server.end_sessions()
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (False, ["duty_officer"])
    assert faults() == set()


def test_a_removed_role_is_removed_here(server: OidcServer, driver: Driver) -> None:
    opened = log_in(server, driver)
    server.set_account("kari", KARI | {"roles": []})
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (False, [])


def test_a_wrong_client_secret_changes_nothing(server: OidcServer, driver: Driver) -> None:
    opened = log_in(server, driver)
    set_secret(driver, "wrong")
    assert isinstance(driver.refused(callback(server, driver)), ProviderUnavailable)
    recheck(driver)
    assert (is_open(driver, opened), published_roles(driver)) == (True, ["duty_officer"])
    assert faults() == {"OIDC_CLIENT_SECRETS"}


def test_a_rotated_signing_key_is_fetched(server: OidcServer, driver: Driver) -> None:
    opened = log_in(server, driver)
    driver.monkeypatch.setattr(oidc_client, "PAUSE_SECONDS", 0)
    server.rotate_key()
    server.set_account("kari", KARI | {"roles": ["sak"]})
    recheck(driver)
    assert (driver.actor(opened, "operator").roles, faults()) == ({"caseworker"}, set())
