"""A utility's own versions of case types: numbered and published once."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.catalogue.case_type import CaseType
from services.cases.model import Case, CaseTypeVersion
from services.cases.store import case_types

OWN_FROM = 1001
"""Utilities number their own versions from here, so that none meets one that comes with the
product later."""


def next_version(session: Session, code: str) -> int:
    """A number no version of the type has at any utility."""
    last = session.scalar(
        select(func.max(CaseTypeVersion.version)).where(CaseTypeVersion.code == code)
    )
    return max(OWN_FROM, (last or 0) + 1)


def last_own_version(session: Session, utility: str, code: str) -> int:
    """The number of the utility's newest version; 0 when it has none."""
    last = session.scalar(
        select(func.max(CaseTypeVersion.version)).where(
            CaseTypeVersion.code == code, CaseTypeVersion.utility == utility
        )
    )
    return last or 0


def exists(session: Session, code: str, version: int) -> bool:
    """True when any utility, or the product, has published that number."""
    return session.get(CaseTypeVersion, (code, version)) is not None


def add(
    session: Session,
    utility: str,
    case_type: CaseType,
    *,
    by: str,
    at: datetime,
    valid_from: datetime,
) -> CaseTypeVersion | None:
    """Publish it; None when another took the number in the meantime."""
    key = {"code": case_type.definition.code, "version": case_type.definition.version}
    case_types.forget_newest()
    session.execute(
        insert(CaseTypeVersion)
        .values(
            **key,
            utility=utility,
            fingerprint=case_type.fingerprint,
            source=case_type.source,
            valid_from=valid_from,
            published_at=at,
            published_by=by,
        )
        .on_conflict_do_nothing()
    )
    row = session.scalars(select(CaseTypeVersion).filter_by(**key)).one()
    return row if (row.utility, row.fingerprint) == (utility, case_type.fingerprint) else None


def list_all(session: Session, utility: str) -> Sequence[CaseTypeVersion]:
    """Those of the product and the utility's own, newest first."""
    return session.scalars(
        select(CaseTypeVersion)
        .where(CaseTypeVersion.utility.in_(["", utility]))
        .order_by(CaseTypeVersion.utility.desc(), CaseTypeVersion.version.desc())
    ).all()


def count_drafts(session: Session, utility: str, code: str) -> int:
    """Drafts of the type at the utility, of any version."""
    counted = select(func.count()).where(
        Case.utility == utility, Case.type == code, Case.status == "draft"
    )
    return session.scalar(counted) or 0
