"""Test helpers that drive SSO login against the sandbox's OIDC provider."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import timedelta
from urllib.parse import parse_qs, urlsplit

import httpx
from prometheus_client import REGISTRY

from services.chassis import clock
from services.chassis.messages import Refusal
from services.identity.contract.errors import SessionEnded
from services.identity.contract.operations.login import CompleteFactor
from services.identity.contract.operations.login_provider import (
    BeginProviderLogin,
    CompleteProviderLogin,
)
from services.identity.contract.operations.sessions import CheckSession
from services.identity.contract.types.login import OpenedSession
from services.identity.contract.types.login_provider import BackFromProvider, SentToProvider
from services.identity.login import sweeps
from services.identity.settings import identity_settings
from tests.storage.identity.driver import BERGEN, Driver
from tests.unit.sandbox.outside import Sandbox

OPERATOR = "http://operator.example:8000"
SIRI, EGIL, ADA, NILS, UTA = "sub-siri", "sub-egil", "sub-ada", "sub-nils", "sub-uta"


@dataclass
class Provider:
    """The sandbox's OIDC provider, with a simulated browser that follows the redirects."""

    sandbox: Sandbox
    driver: Driver

    def send(self, utility: str = BERGEN) -> SentToProvider:
        """Start an SSO login and return the redirect to the provider."""
        return self.driver.request(BeginProviderLogin(utility=utility))

    def choose(self, sent: SentToProvider, sub: str) -> dict[str, str]:
        """Log in at the provider as `sub` and return the callback parameters."""
        parts = urlsplit(sent.address)
        assert self.sandbox.http.get(sent.address).status_code == 200
        chosen = f"{parts.scheme}://{parts.netloc}/oidc/chosen?{parts.query}"
        answer = httpx.get(f"{chosen}&sub={sub}", trust_env=False)
        assert answer.headers["location"].startswith(f"{OPERATOR}/logg-inn/tilbyder/svar?")
        query = parse_qs(urlsplit(answer.headers["location"]).query)
        return {name: values[0] for name, values in query.items()}

    def back(self, sent: SentToProvider, brought: dict[str, str]) -> CompleteProviderLogin:
        """Build the request that the gateway sends to identity for this callback."""
        return CompleteProviderLogin(
            attempt=sent.attempt,
            state=brought.get("state", ""),
            code=brought.get("code", ""),
            issuer=brought.get("iss", ""),
        )

    def log_in(self, sub: str) -> BackFromProvider:
        """Run the whole SSO flow as `sub`."""
        sent = self.send()
        return self.driver.request(self.back(sent, self.choose(sent, sub)))

    def opened(self, sub: str) -> OpenedSession:
        """Run the SSO flow and return the session, which must open."""
        found = self.log_in(sub).opened
        assert found is not None
        return found

    def linked(self, sub: str, mobile: str) -> OpenedSession:
        """Log in by SSO, completing the SMS factor if an existing account has to be linked."""
        back = self.log_in(sub)
        if back.opened is not None:
            return back.opened
        assert back.step is not None
        code = self.driver.code(mobile)
        return self.driver.request(
            CompleteFactor(attempt=back.step.attempt, method="sms", code=code)
        )

    def refuses(self, sub: str) -> Refusal:
        """Return the login's error, checking that no session opens and the attempt is consumed."""
        sent = self.send()
        request = self.back(sent, self.choose(sent, sub))
        refusal = self.driver.refused(request)
        assert self.driver.count("login_session") == 0
        return refusal

    def change(self, sub: str, **changes: object) -> None:
        """Change a user at the provider, as its administrator would."""
        self.sandbox.http.post("/api/people", json={"sub": sub, **changes}).raise_for_status()


def set_secret(driver: Driver, secret: str | None) -> None:
    """Configure another client secret, or none."""
    secrets = {} if secret is None else {BERGEN: secret}
    driver.monkeypatch.setenv("OIDC_CLIENT_SECRETS", json.dumps(secrets))
    identity_settings.cache_clear()


def configure(driver: Driver, **changes: object) -> None:
    """Change keys of the configured provider."""
    configured = identity_settings().oidc_providers[0].model_dump(mode="json") | changes
    driver.monkeypatch.setenv("OIDC_PROVIDERS", json.dumps([configured]))
    identity_settings.cache_clear()


def recheck(driver: Driver) -> None:
    """Recheck the SSO accounts at the provider now.

    The interval is set to zero instead of advancing the clock, which the provider does not share.
    """
    driver.monkeypatch.setattr(sweeps, "RECHECK_INTERVAL", timedelta(0))
    sweeps.recheck_provider_accounts()


def is_open(driver: Driver, opened: OpenedSession) -> bool:
    """Return whether the operator session is still valid."""
    try:
        driver.request(CheckSession(secret=opened.secret, portal="operator"))
    except SessionEnded:
        return False
    return True


def published_roles(driver: Driver) -> list[str]:
    """Return the staff roles that identity last published to the other services."""
    return list(driver.published("person_changed")[-1]["staff_roles"])


def faults() -> set[str]:
    """Return the settings for which the alarm `LoginProviderFault` would fire now."""
    return {
        sample.labels["setting"]
        for metric in REGISTRY.collect()
        if metric.name == "login_provider_fault_timestamp_seconds"
        for sample in metric.samples
        if sample.labels["utility"] == BERGEN and clock.now().timestamp() - sample.value < 3600
    }
