"""Secrets and queries for API keys."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, delete, select
from sqlalchemy.orm import Session

from services.chassis import ids
from services.chassis.keyed_hash import keyed_hash
from services.identity.contract.errors import ApiKeyNotFound, SessionEnded
from services.identity.contract.types.api_keys import API_KEY_BEGINS
from services.identity.model.firms import ApiKey, Firm, FirmAtUtility

SHOWN_CHARACTERS = 8
RETENTION = timedelta(days=365)
BATCH_SIZE = 200


def new_secret() -> str:
    """Generate a 256-bit API key with a recognisable prefix."""
    return API_KEY_BEGINS + ids.secret()


def secret_hash(secret: str) -> str:
    """Return the hash under which an API key is stored."""
    return keyed_hash("api-key", secret)


def prefix_of(secret: str) -> str:
    """Return the start of a key, displayed to identify it. 208 bits remain secret."""
    return secret[: len(API_KEY_BEGINS) + SHOWN_CHARACTERS]


def is_active(at: datetime) -> ColumnElement[bool]:
    """Build the SQL condition that a key is neither revoked nor expired."""
    return ApiKey.ended_at.is_(None) & (ApiKey.expires_at > at)


def for_owner(
    session: Session, firm_id: str | None, utility: str, at: datetime
) -> Sequence[ApiKey]:
    """Return the active keys of a firm at the utility, or the utility's own, newest first."""
    return session.scalars(
        select(ApiKey)
        .where(ApiKey.firm_id == firm_id, ApiKey.utility == utility, is_active(at))
        .order_by(ApiKey.created_at.desc(), ApiKey.key_id.desc())
    ).all()


def lock(session: Session, key_id: str, firm_id: str | None, utility: str, at: datetime) -> ApiKey:
    """Lock and return an active key of a firm, or of the utility. Raises ApiKeyNotFound."""
    found = session.scalars(
        select(ApiKey)
        .where(
            ApiKey.key_id == key_id,
            ApiKey.firm_id == firm_id,
            ApiKey.utility == utility,
            is_active(at),
        )
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one_or_none()
    if found is None:
        raise ApiKeyNotFound
    return found


def get_by_secret(
    session: Session, secret: str, at: datetime
) -> tuple[ApiKey, Firm | None, FirmAtUtility | None]:
    """Return the active key with this secret, and its firm unless it is the utility's own.

    Raises SessionEnded if there is no such key or the firm is not approved, for example suspended.
    """
    row = session.execute(
        select(ApiKey, Firm, FirmAtUtility)
        .outerjoin(Firm, Firm.firm_id == ApiKey.firm_id)
        .outerjoin(
            FirmAtUtility,
            (FirmAtUtility.firm_id == ApiKey.firm_id) & (FirmAtUtility.utility == ApiKey.utility),
        )
        .where(
            ApiKey.secret_hash == secret_hash(secret),
            is_active(at),
            ApiKey.firm_id.is_(None) | (FirmAtUtility.status == "approved"),
        )
    ).one_or_none()
    if row is None:
        raise SessionEnded
    return row[0], row[1], row[2]


def lock_expiring(session: Session, at: datetime, within: timedelta) -> Sequence[ApiKey]:
    """Lock and return active keys that expire soon and have had no expiry warning."""
    return session.scalars(
        select(ApiKey)
        .where(is_active(at), ApiKey.expires_at <= at + within, ApiKey.warned_at.is_(None))
        .order_by(ApiKey.expires_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()


def purge_old(session: Session, at: datetime) -> int:
    """Delete keys that expired over a year ago. Their audit log entries remain."""
    gone = delete(ApiKey).where(ApiKey.expires_at < at - RETENTION)
    return len(session.execute(gone.returning(ApiKey.key_id)).all())
