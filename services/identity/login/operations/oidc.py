"""RPC operations for staff login through the utility's SSO provider (OpenID Connect)."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.keyed_hash import same
from services.identity.contract.errors import NoLoginProvider, ProviderDenied
from services.identity.contract.operations.login_provider import (
    BeginProviderLogin,
    CompleteProviderLogin,
    GetStaffLogin,
)
from services.identity.contract.types.login_provider import (
    BackFromProvider,
    SentToProvider,
    StaffLogin,
)
from services.identity.login.pending_login import LoginContext, PendingLogin
from services.identity.login.provider_account import get_provider, provision
from services.identity.login.rules.oidc import ATTEMPT
from services.identity.login.store import oidc_client, provider_logins
from services.identity.login.store.provider_logins import Proofs
from services.identity.store import utilities


def get_staff_login(request: GetStaffLogin, _work: Work) -> StaffLogin:
    """Return the name of the utility's SSO provider, which is empty if there is none."""
    try:
        return StaffLogin(provider=get_provider(request.utility).name)
    except NoLoginProvider:
        return StaffLogin()


def begin_provider_login(request: BeginProviderLogin, work: Work) -> SentToProvider:
    """Start an SSO login and return the authorization URL.

    State, nonce and PKCE verifier are derived from the attempt's secret. Raises UnknownUtility,
    NoLoginProvider, ProviderUnavailable.
    """
    utilities.get(work.session, request.utility)
    provider = get_provider(request.utility)
    secret = provider_logins.begin(work.session, request.utility, work.now + ATTEMPT)
    address = oidc_client.authorization_url(provider, Proofs.of(secret))
    return SentToProvider(attempt=secret, address=address)


def complete_provider_login(request: CompleteProviderLogin, work: Work) -> BackFromProvider:
    """Handle the SSO callback: open a session, or ask for the portal's second factor.

    The portal's factor is required unless the provider reports a trusted one, and always before
    linking to an existing account with the same email address. A callback works only once. Raises
    LoginExpired, NoLoginProvider, ProviderDenied, ProviderUnavailable.
    """
    sent = provider_logins.finish(work.session, request.attempt, work.now)
    provider = get_provider(sent.utility)
    proofs = Proofs.of(request.attempt)
    from_there = request.issuer.rstrip("/") in ("", provider.issuer)
    if not (same(request.state, proofs.state) and from_there and request.code):
        raise ProviderDenied
    vouched = oidc_client.redeem(provider, request.code, proofs)
    person, link = provision(work, provider, vouched)
    context = LoginContext("operator", provider.utility, vouched_by=provider.utility, link=link)
    if link or not provider.proved_twice(vouched.claims):
        return BackFromProvider(step=PendingLogin.begin(work, person, context))
    opened = PendingLogin.complete(work, person, context, request.caller, "provider")
    return BackFromProvider(opened=opened)
