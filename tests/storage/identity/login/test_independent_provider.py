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
from tests.storage.identity.desk import BERGEN, Desk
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
def server(running: OidcServer, desk: Desk) -> Iterator[OidcServer]:
    """Kari has an account at the provider, and one with a mobile number here."""
    configured = {
        "utility": BERGEN,
        "name": "Bergen ID",
        "issuer": running.issuer,
        "client_id": CLIENT_ID,
        "prompt": "consent",
        "roles": {"vakt": ["duty_officer"], "sak": ["caseworker"]},
    }
    desk.monkeypatch.setenv("OIDC_PROVIDERS", json.dumps([configured]))
    desk.monkeypatch.setenv("OPERATOR_URL", OPERATOR)
    set_secret(desk, CLIENT_SECRET)
    running.set_account("kari", KARI)
    desk.firm()
    desk.person(EMAIL, mobile=MOBILE, name="Kari Vakt")
    oidc_client.clear_cache()
    yield running
    oidc_client.clear_cache()


def callback(server: OidcServer, desk: Desk) -> CompleteProviderLogin:
    sent = desk.ask(BeginProviderLogin(utility=BERGEN))
    query = server.log_in(sent.address, "kari")
    return CompleteProviderLogin(
        attempt=sent.attempt, state=query["state"], code=query["code"], issuer=query["iss"]
    )


def log_in(server: OidcServer, desk: Desk) -> OpenedSession:
    step = desk.ask(callback(server, desk)).step
    assert step is not None
    return desk.ask(CompleteFactor(attempt=step.attempt, method="sms", code=desk.code(MOBILE)))


def test_login_reads_the_claims_that_only_userinfo_has(server: OidcServer, desk: Desk) -> None:
    assert desk.actor(log_in(server, desk), "operator").roles == {"duty_officer"}
    assert faults() == set()


def test_roles_follow_through_rotating_refresh_tokens(server: OidcServer, desk: Desk) -> None:
    opened = log_in(server, desk)
    for claim, role in (("sak", "caseworker"), ("vakt", "duty_officer")):
        server.set_account("kari", KARI | {"roles": [claim]})
        recheck(desk)
        assert desk.actor(opened, "operator").roles == {role}


def test_a_missing_refresh_token_raises_the_alarm(server: OidcServer, desk: Desk) -> None:
    """This provider ignores `offline_access` without `prompt=consent` (OpenID Connect Core, 11)."""
    configure(desk, prompt="")
    assert is_open(desk, log_in(server, desk))
    assert faults() == {"OIDC_PROVIDERS.scopes"}


@pytest.mark.parametrize("deleted", [False, True], ids=["session-ended", "account-deleted"])
def test_invalid_grant_ends_the_session_and_retains_the_role(
    server: OidcServer, desk: Desk, *, deleted: bool
) -> None:
    """An ended session and a deleted account both give `invalid_grant`.

    An administrator must therefore remove the role of an employee who has left.
    """
    opened = log_in(server, desk)
    if deleted:
        server.set_account("kari", None)
    else:
        server.end_sessions()
    recheck(desk)
    assert (is_open(desk, opened), published_roles(desk)) == (False, ["duty_officer"])
    assert faults() == set()


def test_a_removed_role_is_removed_here(server: OidcServer, desk: Desk) -> None:
    opened = log_in(server, desk)
    server.set_account("kari", KARI | {"roles": []})
    recheck(desk)
    assert (is_open(desk, opened), published_roles(desk)) == (False, [])


def test_a_wrong_client_secret_changes_nothing(server: OidcServer, desk: Desk) -> None:
    opened = log_in(server, desk)
    set_secret(desk, "wrong")
    assert isinstance(desk.refused(callback(server, desk)), ProviderUnavailable)
    recheck(desk)
    assert (is_open(desk, opened), published_roles(desk)) == (True, ["duty_officer"])
    assert faults() == {"OIDC_CLIENT_SECRETS"}


def test_a_rotated_signing_key_is_fetched(server: OidcServer, desk: Desk) -> None:
    opened = log_in(server, desk)
    desk.monkeypatch.setattr(oidc_client, "PAUSE_SECONDS", 0)
    server.rotate_key()
    server.set_account("kari", KARI | {"roles": ["sak"]})
    recheck(desk)
    assert (desk.actor(opened, "operator").roles, faults()) == ({"caseworker"}, set())
