"""Fixtures that run identity against its own database with production rate limits."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest
from argon2 import PasswordHasher

from services.chassis.messages import Actor
from services.identity.login.store import oidc_client, oidc_endpoints
from services.identity.people.actors import signer
from services.identity.settings import identity_settings
from services.identity.store import hashing
from services.identity.store.enhetsregisteret import _pause
from tests.storage.conftest import Databases
from tests.storage.identity.driver import BERGEN, Driver
from tests.storage.identity.provider import OPERATOR, SIRI, Provider
from tests.unit.sandbox.outside import Sandbox

DEMO_LIMITS = (
    "RESEND_SECONDS",
    "SENDS_PER_NUMBER_TEN_MINUTES",
    "SENDS_PER_NUMBER_DAY",
    "SENDS_PER_ADDRESS_HOUR",
    "SENDS_DAY",
    "SENDS_DAY_BEFORE_PASSWORD",
    "INVITATIONS_DAY",
)
QUICK = PasswordHasher(memory_cost=8, time_cost=1, parallelism=1)
"""A cheap hasher. Production hashing takes 80 ms; the journey tests use the real one."""


@pytest.fixture
def driver(
    database: str, databases: Databases, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Driver]:
    """A test driver with two empty utilities and production send limits."""
    for name in DEMO_LIMITS:
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(hashing, "_HASHER", QUICK)
    monkeypatch.setattr(hashing, "_DUMMY_HASH", QUICK.hash("nobody"))
    # The stand-in is a thread of this process, and stalls whenever the process does.
    monkeypatch.setattr(oidc_endpoints, "TIMEOUT", 30.0)
    identity_settings.cache_clear()
    signer.cache_clear()
    _pause.until = float("-inf")
    _pause.firms.clear()
    made = Driver(databases.environment("notify")["SEAL_PRIVATE_KEY"], monkeypatch)
    made.utilities()
    yield made
    identity_settings.cache_clear()
    signer.cache_clear()


@pytest.fixture
def nora(driver: Driver) -> Actor:
    """The administrator of an approved firm, who has just logged in."""
    driver.firm()
    driver.person()
    return driver.actor(driver.log_in())


@pytest.fixture(scope="module")
def outside() -> Iterator[Sandbox]:
    """The sandbox of external services, including an OIDC provider."""
    sandbox = Sandbox(operator_url=OPERATOR, oidc_secret="a-made-up-secret")
    yield sandbox
    sandbox.close()


@pytest.fixture
def provider(
    driver: Driver, outside: Sandbox, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Provider]:
    """An OIDC provider configured for one utility, with the accounts from the sandbox's file."""
    configured = {
        "utility": BERGEN,
        "name": "Bergen ID",
        "issuer": f"{outside.url}/oidc",
        "client_id": "entreprenorportalen",
        "roles_claim": "groups",
        "required_role": "va-ansatt",
        "roles": {
            "va-saksbehandler": ["caseworker"],
            "va-vakt": ["duty_officer"],
            "va-administrator": ["administrator"],
        },
        "trusted_amr": ["mfa"],
    }
    monkeypatch.setenv("OIDC_PROVIDERS", json.dumps([configured]))
    monkeypatch.setenv("OIDC_CLIENT_SECRETS", json.dumps({BERGEN: "a-made-up-secret"}))
    monkeypatch.setenv("OPERATOR_URL", OPERATOR)
    identity_settings.cache_clear()
    oidc_client.clear_cache()
    outside.fault("all", "none")
    made = Provider(outside, driver)
    made.change(
        SIRI,
        email="siri@fjordby.example",
        groups=["va-ansatt", "va-saksbehandler"],
        removed=False,
        overage=False,
        consented=True,
    )
    yield made
    oidc_client.clear_cache()
