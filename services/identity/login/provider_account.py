"""Provisioning of staff from a utility's SSO provider: create, link, update and remove."""

from __future__ import annotations

from contextlib import suppress
from typing import Literal

from services.chassis.db.work import Work
from services.chassis.messages import Message
from services.identity.contract.errors import NoLoginProvider, ProviderDenied
from services.identity.contract.events.sessions import ProviderAccessEnded, ProviderVouched
from services.identity.contract.types.enums import StaffRole
from services.identity.login.model.sessions import ProviderAccount
from services.identity.login.rules.oidc import LoginProvider
from services.identity.login.store import at_rest, provider_logins, sessions
from services.identity.login.store.oidc_client import (
    Recheck,
    Renewed,
    VerifiedIdentity,
    report_fault,
)
from services.identity.model.people import Person
from services.identity.people.account import Account, EndReason, end_session
from services.identity.people.rules.acting import Acting
from services.identity.settings import identity_settings
from services.identity.store import people

MAX_NAME_LENGTH = 120


class ProviderLink(Message):
    """An identity at an SSO provider, with the roles derived from its claims."""

    issuer: str
    subject: str
    utility: str
    roles: list[StaffRole]
    sealed_token: str
    proved_twice: bool


def get_provider(utility: str) -> LoginProvider:
    """Return the utility's SSO provider. Raises NoLoginProvider."""
    for provider in identity_settings().oidc_providers:
        if provider.utility == utility and utility in identity_settings().oidc_client_secrets:
            return provider
    raise NoLoginProvider


def provision(
    work: Work, provider: LoginProvider, identity: VerifiedIdentity
) -> tuple[Person, ProviderLink | None]:
    """Find or create the person for an SSO login and apply the roles in the claims.

    A returning user is matched by `sub`. If a new subject's email address belongs to an existing
    account, nothing is granted yet: the link is returned, to be applied once the owner gives a
    second factor. Raises ProviderDenied.
    """
    account = provider_logins.lock_account(
        work.session, provider.issuer, str(identity.claims["sub"]), provider.utility
    )
    link = _read_claims(work, provider, identity, account)
    if account is None:
        email = _read_email(provider, identity)
        owner = people.find_by_email(work.session, email)
        if owner is not None:
            _ensure_active(owner)
            return owner, link
        name = str(identity.claims.get("name") or email)[:MAX_NAME_LENGTH]
        person = people.create(work.session, work.now, email=email, name=name, language="nb")
    else:
        person = people.lock(work.session, account.person_id)
        _ensure_active(person)
    link_account(work, person, link)
    return person, None


def link_account(work: Work, person: Person, link: ProviderLink) -> None:
    """Link the SSO identity to the person and set their staff roles from its claims."""
    _update(work, person, link)
    event = ProviderVouched(
        person_id=person.person_id,
        issuer=link.issuer,
        roles=link.roles,
        proved_twice=link.proved_twice,
    )
    work.emit(event, utility=link.utility)


def apply_recheck(work: Work, account: ProviderAccount, result: Recheck) -> None:
    """Apply the SSO provider's response to a token refresh.

    The staff position is removed only if the provider explicitly reports that access has ended.
    """
    if result == "removed":
        deprovision(work, account, "gone")
    elif isinstance(result, Renewed):
        owner = token_owner(account.issuer, account.subject)
        account.sealed_token = at_rest.encrypt(owner, result.refresh_token)
    elif isinstance(result, VerifiedIdentity) and result.claims["sub"] == account.subject:
        with suppress(ProviderDenied):  # the sessions have been ended
            link = _read_claims(work, get_provider(account.utility), result, account)
            person = people.lock(work.session, account.person_id)
            _ensure_active(person)
            _update(work, person, link)
    else:
        _end_sessions(work, account, "expired")


def deprovision(work: Work, account: ProviderAccount, why: Literal["no_role", "gone"]) -> None:
    """Remove the staff position, with its sessions, invitations, calendar feeds and practice."""
    people.leave_staff(work.session, account.person_id, account.utility)
    _end_sessions(work, account, "locked")
    leaver = Account(work, people.get(work.session, account.person_id))
    leaver.end_derived_access(Acting(account.utility))
    leaver.publish(account.utility)
    ended = ProviderAccessEnded(person_id=account.person_id, issuer=account.issuer, why=why)
    work.emit(ended, utility=account.utility)


def token_owner(issuer: str, subject: str) -> str:
    """Return the owner string that binds an encrypted refresh token to its row."""
    return f"provider:{issuer}:{subject}"


def _end_sessions(work: Work, account: ProviderAccount, why: EndReason) -> None:
    """End the person's sessions at the utility.

    Their staff position is retained, so a duty officer is still paged.
    """
    account.sealed_token, account.checked_at = "", work.now
    for session in sessions.of_person(work.session, account.person_id, work.now):
        if session.portal == "operator" and session.utility == account.utility:
            end_session(work, session, why)


def _read_email(provider: LoginProvider, identity: VerifiedIdentity) -> str:
    """Return the verified address. Raises ProviderDenied, with an alarm if a claim is absent."""
    try:
        return provider.email_of(identity.claims)
    except ProviderDenied:
        if identity.claims.get("email_verified", identity.claims.get("xms_edov")) is None:
            problem = "the claims have no verified e-mail address"
            report_fault(provider.utility, "OIDC_PROVIDERS.verified_email", problem)
        raise


def _ensure_roles_listed(
    work: Work, provider: LoginProvider, identity: VerifiedIdentity, account: ProviderAccount | None
) -> None:
    """Deny the login, but retain the staff position, if the claims do not list the user's roles."""
    if provider.lists_roles(identity.claims):
        return
    overage = provider.has_overage(identity.claims)
    is_staff = account is not None and any(
        position.utility == account.utility
        for position in people.positions_of(work.session, account.person_id)
    )
    # Any employee without a role may try to log in; that is not a configuration fault.
    if overage or is_staff:
        problem = "groups overage" if overage else "the claim is missing"
        person = account.person_id if account else "a new user"
        report_fault(provider.utility, "OIDC_PROVIDERS.roles_claim", f"{problem} for {person}")
    if account is not None:
        _end_sessions(work, account, "expired")
    raise ProviderDenied


def _read_claims(
    work: Work, provider: LoginProvider, identity: VerifiedIdentity, account: ProviderAccount | None
) -> ProviderLink:
    subject = str(identity.claims["sub"])
    _ensure_roles_listed(work, provider, identity, account)
    try:
        roles = provider.roles_of(identity.claims)
    except ProviderDenied:
        if account is not None:
            deprovision(work, account, "no_role")
        raise
    owner, token = token_owner(provider.issuer, subject), identity.refresh_token
    return ProviderLink(
        issuer=provider.issuer,
        subject=subject,
        utility=provider.utility,
        roles=roles,
        sealed_token=at_rest.encrypt(owner, token) if token else "",
        proved_twice=provider.proved_twice(identity.claims),
    )


def _update(work: Work, person: Person, link: ProviderLink) -> None:
    """Store the SSO link and refresh token, and update the staff roles.

    Publishes an event only if the roles changed.
    """
    work.session.merge(
        ProviderAccount(
            issuer=link.issuer,
            subject=link.subject,
            utility=link.utility,
            person_id=person.person_id,
            sealed_token=link.sealed_token,
            checked_at=work.now,
        )
    )
    positions = people.positions_of(work.session, person.person_id)
    if {position.utility: sorted(position.roles) for position in positions}.get(
        link.utility
    ) != link.roles:
        people.join_staff(work.session, person.person_id, link.utility, link.roles)
        Account(work, person).publish(link.utility)


def _ensure_active(person: Person) -> None:
    if not person.active:
        raise ProviderDenied
