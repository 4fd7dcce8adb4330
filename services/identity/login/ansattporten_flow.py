"""The OpenID Connect round trip to Ansattporten, for a login or for linking an account."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from services.chassis.db.work import Work
from services.chassis.keyed_hash import same
from services.identity.contract.errors import (
    AnsattportenDenied,
    AnsattportenUnavailable,
    NoAnsattporten,
    ProviderDenied,
    ProviderUnavailable,
)
from services.identity.contract.types.enums import Language
from services.identity.contract.types.login_provider import ProviderCallback, SentToProvider
from services.identity.login.rules.ansattporten import Ansattporten
from services.identity.login.rules.oidc import ATTEMPT
from services.identity.login.store import ansattporten_links, oidc_client, provider_logins
from services.identity.login.store.provider_logins import Proofs
from services.identity.settings import identity_settings
from services.identity.store import utilities

CALLBACK = "/logg-inn/ansattporten/svar"


@dataclass(frozen=True)
class Authenticated:
    """What the portal uses of an ID token. The other claims, such as `pid`, are discarded."""

    client: Ansattporten
    subject_hash: str
    orgnrs: frozenset[str]
    """The organisations that the user chose to represent."""


def begin(work: Work, utility: str, language: Language, *, link_to: str = "") -> SentToProvider:
    """Start a login or, with a session id in `link_to`, the linking of that session's account.

    Raises NoAnsattporten, AnsattportenUnavailable.
    """
    client = _client(utility)
    secret = provider_logins.begin(
        work.session, utility, work.now + ATTEMPT, purpose=_purpose(link_to)
    )
    with _own_refusals():
        address = oidc_client.code_request_url(
            client,
            Proofs.of(secret),
            redirect_uri=_portal_url(work, utility) + CALLBACK,
            scope="openid",
            acr_values=client.acr,
            prompt="login",  # a login counts as a step-up, so it must be fresh
            ui_locales=language,
            **({} if link_to else client.representation_request()),
        )
    return SentToProvider(attempt=secret, address=address)


def finish(work: Work, callback: ProviderCallback, *, link_to: str = "") -> Authenticated:
    """Verify a callback, which works only once and only with the `link_to` that it began with.

    Raises LoginExpired, NoAnsattporten, AnsattportenDenied, AnsattportenUnavailable.
    """
    sent = provider_logins.finish(
        work.session, callback.attempt, work.now, purpose=_purpose(link_to)
    )
    client, proofs = _client(sent.utility), Proofs.of(callback.attempt)
    from_there = callback.issuer.rstrip("/") in ("", client.issuer)
    if not (same(callback.state, proofs.state) and from_there and callback.code):
        raise AnsattportenDenied
    redirect_uri = _portal_url(work, sent.utility) + CALLBACK
    with _own_refusals():
        claims = oidc_client.exchange_code(client, callback.code, proofs, redirect_uri).claims
    if not client.accepts(claims, work.now):
        raise AnsattportenDenied
    subject_hash = ansattporten_links.subject_hash(client, str(claims["sub"]))
    return Authenticated(client, subject_hash, client.represented(claims))


def logout_url(work: Work, utility: str) -> str:
    """Return the URL for RP-initiated logout. Raises NoAnsattporten, AnsattportenUnavailable.

    It names the client instead of passing the ID token, which holds a national identity number.
    """
    client = _client(utility)
    with _own_refusals():
        endpoint = oidc_client.describe(client).get("end_session_endpoint")
    if not endpoint:
        raise AnsattportenUnavailable
    back = _portal_url(work, utility) + "/"
    query = {"client_id": client.client_id, "post_logout_redirect_uri": back}
    return oidc_client.with_query(str(endpoint), query)


def _client(utility: str) -> Ansattporten:
    client = identity_settings().ansattporten_of(utility)
    if client is None:
        raise NoAnsattporten
    return client


def _purpose(link_to: str) -> str:
    return f":ansattporten:{link_to}"


def _portal_url(work: Work, utility: str) -> str:
    own = utilities.get(work.session, utility).contractor_url
    return own.rstrip("/") or identity_settings().url_of("contractor")


@contextmanager
def _own_refusals() -> Iterator[None]:
    """Replace the shared client's refusals, whose texts are about staff login."""
    try:
        yield
    except ProviderDenied:
        raise AnsattportenDenied from None
    except ProviderUnavailable:
        raise AnsattportenUnavailable(retry_after=int(oidc_client.PAUSE_SECONDS)) from None
