"""Queries for authenticator apps (TOTP), with replay protection."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import delete, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.logging import logger
from services.identity.contract.errors import FactorNotFound, WrongCode
from services.identity.login.model.factors import Totp
from services.identity.login.rules import totp
from services.identity.login.store import at_rest
from services.identity.login.store.codes import COMPARED
from services.identity.people.rules.lifetimes import TOTP_SETUP

log = logger(__name__)


def of_person(session: Session, person_id: str) -> Totp | None:
    """Return the person's TOTP record, confirmed or not, or None."""
    return session.scalars(
        select(Totp).where(Totp.person_id == person_id).execution_options(populate_existing=True)
    ).one_or_none()


def begin(session: Session, person_id: str, key: str, at: datetime) -> None:
    """Store an unconfirmed TOTP key. A confirmed key is never overwritten."""
    fresh = {
        "sealed_key": at_rest.encrypt(person_id, key),
        "last_step": 0,
        "begun_at": at,
        "confirmed_at": None,
    }
    session.execute(
        insert(Totp)
        .values(person_id=person_id, **fresh)
        .on_conflict_do_update(
            index_elements=["person_id"], set_=fresh, where=Totp.confirmed_at.is_(None)
        )
    )


def begin_replacement(found: Totp, at: datetime) -> str:
    """Return the key that will replace an active app's; a new one, unless one is being set up."""
    if found.next_sealed_key is None or at >= found.begun_at + TOTP_SETUP:
        found.next_sealed_key, found.begun_at = at_rest.encrypt(found.person_id, totp.new_key()), at
    return at_rest.decrypt(found.person_id, found.next_sealed_key)


def confirm_replacement(found: Totp, code: str, at: datetime) -> None:
    """Make the new key the active one. Raises FactorNotFound, WrongCode."""
    if found.next_sealed_key is None or at >= found.begun_at + TOTP_SETUP:
        raise FactorNotFound
    COMPARED.labels("totp").inc()
    step = totp.step_of(at_rest.decrypt(found.person_id, found.next_sealed_key), code, at)
    if step is None:
        raise WrongCode
    found.sealed_key, found.next_sealed_key = found.next_sealed_key, None
    found.last_step, found.confirmed_at = step, at


def use(session: Session, person_id: str, code: str, at: datetime, *, first: bool = False) -> None:
    """Verify and consume a TOTP code. With `first`, confirm an app that is being set up.

    One conditional UPDATE advances the last used time step, so only one of several concurrent uses
    succeeds and older codes are rejected. Raises WrongCode for a wrong or used code, and
    FactorNotFound if there is no app, or the site has lost the key that encrypted its secret.
    """
    found = of_person(session, person_id)
    if found is None or (found.confirmed_at is None) is not first:
        raise FactorNotFound
    try:
        key = at_rest.decrypt(person_id, found.sealed_key)
    except at_rest.DecryptionError as error:
        log.warning("factor_key_missing", person_id=person_id, setting="FACTOR_KEYS")
        raise FactorNotFound from error
    COMPARED.labels("totp").inc()
    step = totp.step_of(key, code, at)
    if step is None:
        raise WrongCode
    moved = session.execute(
        update(Totp)
        .where(
            Totp.person_id == person_id,
            Totp.last_step < step,
            Totp.confirmed_at.is_(None) if first else Totp.confirmed_at.is_not(None),
        )
        .values(last_step=step, **({"confirmed_at": at} if first else {}))
        .returning(Totp.person_id)
    ).scalar_one_or_none()
    if moved is None:
        raise WrongCode


def remove(session: Session, person_id: str) -> None:
    """Delete the person's confirmed authenticator app. Raises FactorNotFound if there is none."""
    gone = delete(Totp).where(Totp.person_id == person_id, Totp.confirmed_at.is_not(None))
    if session.execute(gone.returning(Totp.person_id)).scalar_one_or_none() is None:
        raise FactorNotFound
