"""Queries for numbering and publishing a utility's own case type versions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.meanings import FIRST_UTILITY_VERSION
from services.cases.model import Case, CaseTypeVersion
from services.cases.store import case_types


def next_version(session: Session, code: str) -> int:
    """Return the next version number of a case type that no utility has used."""
    last = session.scalar(
        select(func.max(CaseTypeVersion.version)).where(CaseTypeVersion.code == code)
    )
    return max(FIRST_UTILITY_VERSION, (last or 0) + 1)


def last_own_version(session: Session, utility: str, code: str) -> int:
    """Return the number of the utility's newest version of a case type; 0 if it has none."""
    last = session.scalar(
        select(func.max(CaseTypeVersion.version)).where(
            CaseTypeVersion.code == code, CaseTypeVersion.utility == utility
        )
    )
    return last or 0


def edition_of(session: Session, utility: str, code: str, version: int) -> int:
    """Return a version's position, from 1, among the utility's own versions of a case type."""
    earlier = select(func.count()).where(
        CaseTypeVersion.code == code,
        CaseTypeVersion.utility == utility,
        CaseTypeVersion.version < version,
    )
    return session.execute(earlier).scalar_one() + 1


def exists(session: Session, code: str, version: int) -> bool:
    """Return whether the version number is taken, by a built-in version or by any utility."""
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
    """Publish a utility's case type version; return None if its number was taken concurrently."""
    key = {"code": case_type.definition.code, "version": case_type.definition.version}
    case_types.clear_newest_cache()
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
    """Return the utility's own and the built-in case type versions, newest first."""
    return session.scalars(
        select(CaseTypeVersion)
        .where(CaseTypeVersion.utility.in_(["", utility]))
        .order_by(CaseTypeVersion.utility.desc(), CaseTypeVersion.version.desc())
    ).all()


def list_numbers(session: Session, utility: str, code: str) -> Sequence[int]:
    """Return the numbers of a case type's built-in versions and the utility's own."""
    visible = CaseTypeVersion.code == code, CaseTypeVersion.utility.in_(["", utility])
    return session.scalars(select(CaseTypeVersion.version).where(*visible)).all()


def count_drafts(session: Session, utility: str, code: str) -> int:
    """Count the utility's drafts of a case type, across all versions."""
    counted = select(func.count()).where(
        Case.utility == utility, Case.type == code, Case.status == "draft"
    )
    return session.scalar(counted) or 0
