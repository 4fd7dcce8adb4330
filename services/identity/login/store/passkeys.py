"""Queries for passkeys and their WebAuthn challenges."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.identity.contract.errors import FactorNotFound, PasskeyRefused
from services.identity.contract.types.enums import Portal
from services.identity.login.model.factors import Passkey, PasskeyChallenge
from services.identity.model.base import ChallengePurpose
from services.identity.people.rules.lifetimes import PASSKEY_CHALLENGE


def of_person(session: Session, person_id: str) -> Sequence[Passkey]:
    """Return all of a person's passkeys, newest first."""
    return session.scalars(
        select(Passkey).where(Passkey.person_id == person_id).order_by(Passkey.passkey_id.desc())
    ).all()


def at_portal(session: Session, person_id: str, portal: Portal) -> list[Passkey]:
    return [key for key in of_person(session, person_id) if key.portal == portal]


def get(session: Session, person_id: str, passkey_id: str) -> Passkey:
    """Return one of a person's passkeys. Raises FactorNotFound."""
    found = session.scalars(
        select(Passkey).where(Passkey.passkey_id == passkey_id, Passkey.person_id == person_id)
    ).one_or_none()
    if found is None:
        raise FactorNotFound
    return found


def find(session: Session, portal: Portal, credential_id: str) -> Passkey | None:
    """Return the portal's passkey with this credential id, whichever account has it."""
    return session.scalars(
        select(Passkey).where(Passkey.portal == portal, Passkey.credential_id == credential_id)
    ).one_or_none()


def require_password(session: Session, person_id: str) -> None:
    """Make a person's passkeys second factors until each has been used with the password again."""
    session.execute(
        update(Passkey).where(Passkey.person_id == person_id).values(verifies_user=False)
    )


def record_use(session: Session, key: Passkey, sign_count: int, at: datetime) -> None:
    """Update a passkey's counter and last-used time.

    Raises PasskeyRefused on a concurrent update.
    """
    moved = session.execute(
        update(Passkey)
        .where(Passkey.passkey_id == key.passkey_id, Passkey.sign_count == key.sign_count)
        .values(sign_count=sign_count, used_at=at)
        .returning(Passkey.passkey_id)
        .execution_options(synchronize_session=False)
    ).scalar_one_or_none()
    if moved is None:
        raise PasskeyRefused


def remove(session: Session, key: Passkey) -> None:
    session.execute(delete(Passkey).where(Passkey.passkey_id == key.passkey_id))


def save_challenge(
    session: Session, purpose: ChallengePurpose, bound_to: str, challenge: str, at: datetime
) -> None:
    """Store a challenge, replacing any earlier one for the same purpose and `bound_to`."""
    fresh = {"challenge": challenge, "expires_at": at + PASSKEY_CHALLENGE}
    session.execute(
        insert(PasskeyChallenge)
        .values(purpose=purpose, bound_to=bound_to, **fresh)
        .on_conflict_do_update(index_elements=["purpose", "bound_to"], set_=fresh)
    )


def take_challenge(session: Session, purpose: ChallengePurpose, bound_to: str, at: datetime) -> str:
    """Delete and return the challenge, so that it works only once.

    Raises PasskeyRefused if there is none.
    """
    challenge = session.execute(
        delete(PasskeyChallenge)
        .where(
            PasskeyChallenge.purpose == purpose,
            PasskeyChallenge.bound_to == bound_to,
            PasskeyChallenge.expires_at > at,
        )
        .returning(PasskeyChallenge.challenge)
    ).scalar_one_or_none()
    if challenge is None:
        raise PasskeyRefused
    return challenge


def spend_challenge(session: Session, challenge: str, expires_at: datetime) -> None:
    """Record a passwordless challenge as used. Raises PasskeyRefused if it already is."""
    spent = session.execute(
        insert(PasskeyChallenge)
        .values(purpose="spent", bound_to=challenge, challenge="", expires_at=expires_at)
        .on_conflict_do_nothing()
        .returning(PasskeyChallenge.bound_to)
    ).scalar_one_or_none()
    if spent is None:
        raise PasskeyRefused


def purge_challenges(session: Session, at: datetime) -> int:
    """Delete expired passkey challenges."""
    gone = delete(PasskeyChallenge).where(PasskeyChallenge.expires_at < at)
    return len(session.execute(gone.returning(PasskeyChallenge.bound_to)).all())
