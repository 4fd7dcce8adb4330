"""An independent OpenID Connect provider on loopback: the npm package `oidc-provider`."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

import httpx
import pytest

from deploy.local.paths import ROOT

CLIENT_ID = "portal"
CLIENT_SECRET = "made+up%2Fsecret:with reserved characters"
"""Contains reserved characters, which clients must encode for HTTP Basic (RFC 6749, 2.3.1)."""
MAX_STEPS = 10


@dataclass(frozen=True)
class OidcServer:
    """A handle to the running provider, with its administrative actions."""

    issuer: str

    def set_account(self, sub: str, claims: dict[str, object] | None) -> None:
        """Create or replace an account. `None` deletes it."""
        self._control("account", sub=sub, claims=claims)

    def end_sessions(self) -> None:
        """Revoke every refresh token."""
        self._control("end-sessions")

    def rotate_key(self) -> None:
        """Replace the signing key and withdraw the old one."""
        self._control("rotate-key")

    def log_in(self, address: str, sub: str) -> dict[str, str]:
        """Submit the login and consent forms; return the query of the redirect to the client."""
        prompts = iter(("login", "consent"))
        with httpx.Client(base_url=self.issuer, trust_env=False) as browser:
            for _ in range(MAX_STEPS):
                response = browser.get(address)
                if not response.is_redirect:
                    form = {"prompt": next(prompts), "login": sub, "password": "any"}
                    response = browser.post(address, data=form)
                address = response.headers["location"]
                if not address.startswith(("/", self.issuer)):
                    return dict(parse_qsl(urlsplit(address).query))
        raise AssertionError("the provider did not redirect to the client")

    def _control(self, action: str, **body: object) -> None:
        url = f"{self.issuer}/control/{action}"
        httpx.post(url, json=body, trust_env=False, timeout=30).raise_for_status()


@contextmanager
def oidc_server(redirect_uri: str) -> Iterator[OidcServer]:
    """Run the provider. It exits when its stdin closes, so it cannot outlive this process."""
    if not (ROOT / "node_modules" / "oidc-provider").exists():
        pytest.skip("the npm package oidc-provider is not installed")
    command = ["node", str(Path(__file__).with_suffix(".mjs")), CLIENT_SECRET, redirect_uri]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdout is not None
        yield OidcServer(next(line for line in process.stdout if line.startswith("http")).strip())
