"""Queries for a person's second factors and recovery codes."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from sqlalchemy import delete, exists, func, select, update
from sqlalchemy.orm import Session

from services.chassis.keyed_hash import keyed_hash
from services.chassis.settings import settings
from services.identity.contract.errors import WrongCode
from services.identity.contract.types.enums import FactorMethod, Portal
from services.identity.login.model.factors import (
    AnsattportenLink,
    MobileChange,
    Passkey,
    RecoveryCode,
    Totp,
)
from services.identity.login.rules.codes import normalise_recovery_code
from services.identity.login.store.codes import COMPARED
from services.identity.model.people import Person


def available_factors(session: Session, person_id: str, portal: Portal) -> frozenset[FactorMethod]:
    """Return the person's confirmed factors that are usable at this portal, in one query."""
    has: dict[FactorMethod, bool] = dict(
        zip(
            ("sms", "totp", "passkey", "recovery"),
            session.execute(
                select(
                    exists().where(Person.person_id == person_id, Person.mobile.is_not(None)),
                    exists().where(Totp.person_id == person_id, Totp.confirmed_at.is_not(None)),
                    exists().where(Passkey.person_id == person_id, Passkey.portal == portal),
                    exists().where(
                        RecoveryCode.person_id == person_id, RecoveryCode.used_at.is_(None)
                    ),
                )
            ).one(),
            strict=True,
        )
    )
    has["sms"] &= settings().has_sms
    return frozenset(method for method, there in has.items() if there)


def remove_all(session: Session, person_id: str) -> None:
    """Delete the person's login methods, except password and mobile, and any mobile change."""
    for table in (Totp, Passkey, RecoveryCode, AnsattportenLink, MobileChange):
        session.execute(delete(table).where(table.person_id == person_id))


def replace_recovery_codes(
    session: Session, person_id: str, made: Iterable[str], at: datetime
) -> None:
    """Replace the person's recovery codes, storing only hashes."""
    session.execute(delete(RecoveryCode).where(RecoveryCode.person_id == person_id))
    session.add_all(
        RecoveryCode(person_id=person_id, hash=_hash(person_id, code), made_at=at) for code in made
    )
    session.flush()


def use_recovery_code(session: Session, person_id: str, code: str, at: datetime) -> None:
    """Consume a recovery code. Raises WrongCode if it is wrong or already used."""
    COMPARED.labels("recovery").inc()
    taken = session.execute(
        update(RecoveryCode)
        .where(
            RecoveryCode.person_id == person_id,
            RecoveryCode.hash == _hash(person_id, code),
            RecoveryCode.used_at.is_(None),
        )
        .values(used_at=at)
        .returning(RecoveryCode.hash)
    ).scalar_one_or_none()
    if taken is None:
        raise WrongCode


def recovery_codes_left(session: Session, person_id: str) -> int:
    """Return the number of the person's unused recovery codes."""
    unused = select(func.count()).where(
        RecoveryCode.person_id == person_id, RecoveryCode.used_at.is_(None)
    )
    return session.execute(unused).scalar_one()


def _hash(person_id: str, code: str) -> str:
    return keyed_hash("recovery-code", f"{person_id}:{normalise_recovery_code(code)}")
