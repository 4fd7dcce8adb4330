"""Checks of each Ansattporten client that need no user login."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from deploy.doctor.check import Problem
from services.identity.login.ansattporten_flow import CALLBACK
from services.identity.login.rules.ansattporten import Ansattporten
from services.identity.login.rules.oidc_errors import TokenError
from services.identity.login.store import oidc_endpoints
from services.identity.settings import identity_settings

TEST_ISSUER = "https://test.ansattporten.no"


def check_ansattporten() -> Iterator[Problem]:
    """Check discovery, the signing keys and the client secret."""
    clients = identity_settings().ansattporten
    if not clients:
        yield Problem("not_configured", level="skipped")
    seen: set[str] = set()
    for client in clients:
        problems = [Problem("duplicate")] if client.utility in seen else _check(client)
        seen.add(client.utility)
        for problem in problems:
            yield replace(problem, values={"utility": client.utility, **problem.values})


def _check(client: Ansattporten) -> Iterator[Problem]:
    """Redeem a made-up code: a provider authenticates the client before it rejects the code."""
    if client.issuer == TEST_ISSUER:
        yield Problem("test_environment", level="warning")
    try:
        description = oidc_endpoints.discover(client)
        oidc_endpoints.signing_keys(description)
        oidc_endpoints.request_tokens(
            client,
            description,
            grant_type="authorization_code",
            code="doctor",
            code_verifier="v" * 43,
            redirect_uri=identity_settings().url_of("contractor") + CALLBACK,
        )
    except TokenError as error:
        if error.cause != "expired":
            yield Problem("client_rejected", {"error": str(error)})
            return
    except oidc_endpoints.FAILURES as error:
        yield Problem("no_answer", {"issuer": client.issuer, "error": type(error).__name__})
        return
    yield Problem("try_it", {"path": CALLBACK}, "ok")
