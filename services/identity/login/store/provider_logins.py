"""Queries for SSO logins in progress and for linked SSO accounts."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import bindparam, delete, exists, select
from sqlalchemy.orm import Session

from services.chassis import ids
from services.chassis.db.planned import PLANNED
from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import LoginExpired
from services.identity.login.model.sessions import LoginSession, ProviderAccount, ProviderLogin
from services.identity.login.rules.oidc import LOGGED_OUT_RECHECK_INTERVAL
from services.identity.login.store import sessions
from services.identity.model.people import Person, Staff
from services.identity.store import guards


@dataclass(frozen=True)
class Proofs:
    """The state, nonce and PKCE verifier that bind an SSO callback to the user's browser."""

    state: str
    nonce: str
    verifier: str

    @classmethod
    def of(cls, secret: str) -> Proofs:
        """Derive state, nonce and verifier from the secret, as 64 hex digits each (RFC 7636)."""
        return cls(*(keyed_hash(f"provider-{part}", secret) for part in ("s", "n", "v")))


def begin(session: Session, utility: str, until: datetime, *, purpose: str = "") -> str:
    """Store a new SSO login and return its cookie's secret, which is valid only for `purpose`."""
    secret = ids.secret()
    session.add(
        ProviderLogin(
            login_id=ids.new_id(),
            secret_hash=_hash(secret, purpose),
            utility=utility,
            expires_at=until,
        )
    )
    return secret


def finish(session: Session, secret: str, at: datetime, *, purpose: str = "") -> ProviderLogin:
    """Mark the pending SSO login as used and return it. Raises LoginExpired."""
    guards.try_lock(session, f"provider:{_hash(secret, purpose)}")
    found = session.scalars(
        select(ProviderLogin)
        .where(
            ProviderLogin.secret_hash == _hash(secret, purpose),
            ProviderLogin.expires_at > at,
            ProviderLogin.done_at.is_(None),
        )
        .with_for_update()
    ).one_or_none()
    if found is None:
        raise LoginExpired
    found.done_at = at
    return found


def lock_account(
    session: Session, issuer: str, subject: str, utility: str
) -> ProviderAccount | None:
    """Lock and return the account linked to an SSO subject, or None on its first login."""
    return session.get(
        ProviderAccount, (issuer, subject, utility), with_for_update=True, populate_existing=True
    )


_UTILITIES_OF = (
    select(ProviderAccount.utility)
    .where(ProviderAccount.person_id == bindparam("person_id"))
    .execution_options(**PLANNED)
)


def utilities_of(session: Session, person_id: str) -> frozenset[str]:
    """Return the utilities where an SSO provider controls the person's staff position."""
    return frozenset(session.scalars(_UTILITIES_OF, {"person_id": person_id}))


def next_due(session: Session, before: datetime, at: datetime) -> ProviderAccount | None:
    """Lock and return one SSO account that is due for a recheck.

    With an active session, that is one last checked by `before`.
    """
    is_logged_in = exists().where(
        LoginSession.person_id == ProviderAccount.person_id,
        LoginSession.utility == ProviderAccount.utility,
        LoginSession.portal == "operator",
        sessions.is_active(at),
    )
    is_staff = exists().where(
        Staff.person_id == ProviderAccount.person_id,
        Staff.utility == ProviderAccount.utility,
        Staff.locked_at.is_(None),
        Person.person_id == Staff.person_id,
        Person.active,
    )
    is_stale = ProviderAccount.checked_at <= at - LOGGED_OUT_RECHECK_INTERVAL
    return session.scalars(
        select(ProviderAccount)
        .where(
            is_logged_in | (is_staff & is_stale),
            ProviderAccount.checked_at <= before,
            ProviderAccount.sealed_token != "",
        )
        .order_by(ProviderAccount.checked_at)
        .limit(1)
        .with_for_update(of=ProviderAccount, skip_locked=True)
    ).first()


def purge_expired(session: Session, at: datetime) -> int:
    """Delete SSO logins that expired over an hour ago."""
    gone = delete(ProviderLogin).where(ProviderLogin.expires_at < at - timedelta(hours=1))
    return len(session.execute(gone.returning(ProviderLogin.login_id)).all())


def _hash(secret: str, purpose: str) -> str:
    return keyed_hash(f"provider-login{purpose}", secret)
