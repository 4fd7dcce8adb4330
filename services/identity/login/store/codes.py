"""Storage of one-time codes as keyed hashes. Each guess is counted before it is compared."""

from __future__ import annotations

from datetime import datetime

from prometheus_client import Counter
from sqlalchemy import delete, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash, same
from services.identity.contract.errors import CodeExpired, WrongCode
from services.identity.contract.events.secrets import CodePurpose
from services.identity.login.model.sessions import OneTimeCode
from services.identity.login.rules import codes

COMPARED = Counter("identity_codes_compared", "One-time codes compared with a guess", ["purpose"])


def save(session: Session, purpose: CodePurpose, bound_to: str, code: str, at: datetime) -> None:
    """Store a code's hash, replacing any earlier code for the same purpose and `bound_to`."""
    fresh = {
        "hash": keyed_hash(f"code:{purpose}", codes.bound(bound_to, code)),
        "checks": 0,
        "issued_at": at,
        "expires_at": at + codes.LIFETIME,
        "used_at": None,
    }
    session.execute(
        insert(OneTimeCode)
        .values(purpose=purpose, bound_to=bound_to, **fresh)
        .on_conflict_do_update(index_elements=["purpose", "bound_to"], set_=fresh)
    )


def check(session: Session, purpose: CodePurpose, bound_to: str, code: str, at: datetime) -> None:
    """Count a guess, then compare it. Raises CodeExpired without comparing, or WrongCode.

    The count is one conditional UPDATE, so at most five guesses are compared even if concurrent.
    Its row lock lasts until the transaction ends, so a correct code works only once.
    """
    counted = session.execute(
        update(OneTimeCode)
        .where(
            OneTimeCode.purpose == purpose,
            OneTimeCode.bound_to == bound_to,
            OneTimeCode.used_at.is_(None),
            OneTimeCode.expires_at > at,
            OneTimeCode.checks < codes.MAX_CHECKS,
        )
        .values(checks=OneTimeCode.checks + 1)
        .returning(OneTimeCode.hash, OneTimeCode.checks)
    ).one_or_none()
    if counted is None:
        raise CodeExpired
    COMPARED.labels(purpose).inc()
    guess = keyed_hash(f"code:{purpose}", codes.bound(bound_to, codes.normalise_code(code)))
    if not same(counted.hash, guess):
        raise WrongCode(tries_left=codes.MAX_CHECKS - counted.checks)
    session.execute(
        update(OneTimeCode)
        .where(OneTimeCode.purpose == purpose, OneTimeCode.bound_to == bound_to)
        .values(used_at=at)
    )


def purge_expired(session: Session, at: datetime) -> int:
    gone = delete(OneTimeCode).where(OneTimeCode.expires_at < at).returning(OneTimeCode.purpose)
    return len(session.execute(gone).all())


def issued_at(session: Session, purpose: CodePurpose, bound_to: str) -> datetime | None:
    """Return when the current code was issued, or None if there is none."""
    return session.scalar(
        select(OneTimeCode.issued_at).where(
            OneTimeCode.purpose == purpose, OneTimeCode.bound_to == bound_to
        )
    )
