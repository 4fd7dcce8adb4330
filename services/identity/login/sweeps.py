"""Periodic tasks for login."""

from __future__ import annotations

from services.chassis import ids
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.logging import logger
from services.chassis.messages import Actor
from services.chassis.seal import seal
from services.identity.contract.errors import (
    NoLoginProvider,
    ProviderUnavailable,
    TooManySends,
)
from services.identity.contract.events.secrets import LinkIssued
from services.identity.login.model.factors import ResetRequest
from services.identity.login.provider_account import apply_recheck, get_provider, token_owner
from services.identity.login.rules.oidc import RECHECK_INTERVAL
from services.identity.login.store import at_rest, oidc_client, provider_logins, resets, sessions
from services.identity.model.people import Person
from services.identity.people.account import end_session
from services.identity.people.memberships import may_use_portal
from services.identity.people.rules.lifetimes import PASSWORD_RESET
from services.identity.settings import identity_settings
from services.identity.store import people, sends

SYSTEM = Actor.system("identity")

log = logger(__name__)


def send_reset_links(work: Work) -> int:
    """Email links for queued password reset requests; return the number of requests processed.

    Skips unknown and rate-limited addresses. A repeat within a minute is also skipped, since it
    would invalidate the link that was just sent. A deactivated user needs the password to learn
    at login how to return.
    """
    requests = resets.take_requests(work.session)
    for request in requests:
        person = people.find_by_email(work.session, request.email)
        if not person or not (
            person.deactivated_at or may_use_portal(work, person, request.portal)
        ):
            continue
        if not resets.has_new_link(work.session, person.person_id, work.now):
            _send_reset_link(work, request, person)
    return len(requests)


def _send_reset_link(work: Work, request: ResetRequest, person: Person) -> None:
    token = ids.secret()
    try:
        sends.claim_mail(work, person.email, "stranger")
    except TooManySends:
        return
    link = LinkIssued(
        person_id=person.person_id,
        purpose="password_reset",
        portal=request.portal,
        email=person.email,
        path="/nytt-passord?kode={token}",
        sealed_token=seal(token),
        expires_at=work.now + PASSWORD_RESET,
        language=person.language,
    )
    work.emit(link, utility=request.utility)
    resets.create_link(work.session, person.person_id, request.utility, token, work.now)


def expire_sessions(work: Work) -> int:
    """End timed-out and expired sessions and publish an event for each; return the count."""
    overdue = sessions.lock_overdue(work.session, work.now)
    for session in overdue:
        end_session(work, session, "expired")
    return len(overdue)


def recheck_provider_accounts() -> int:
    """Recheck one staff member at the SSO provider, outside any transaction.

    An outage or a client misconfiguration changes nothing. Returns the number of accounts checked.
    """
    with begin(SYSTEM) as work:
        account = provider_logins.next_due(work.session, work.now - RECHECK_INTERVAL, work.now)
        if account is None:
            return 0
        account.checked_at = work.now
        issuer, subject, utility = account.issuer, account.subject, account.utility
        sealed = account.sealed_token
    try:
        result = _refresh(issuer, utility, at_rest.decrypt(token_owner(issuer, subject), sealed))
    except ProviderUnavailable:
        log.warning("provider_not_rechecked", utility=utility)
        return 0
    with begin(SYSTEM) as work:
        account = provider_logins.lock_account(work.session, issuer, subject, utility)
        if account is not None and account.sealed_token == sealed:  # skip after a newer login
            apply_recheck(work, account, result)
    return 1


def _refresh(issuer: str, utility: str, token: str) -> oidc_client.Recheck:
    """Redeem a refresh token, treating it as expired if its issuer is no longer configured."""
    try:
        provider = get_provider(utility)
    except NoLoginProvider:
        if any(each.utility == utility for each in identity_settings().oidc_providers):
            oidc_client.report_fault(utility, "OIDC_CLIENT_SECRETS", "no secret is set")
        return "expired"
    return oidc_client.refresh(provider, token) if provider.issuer == issuer else "expired"
