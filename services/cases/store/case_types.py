"""Storage of published case type versions, which are immutable and so cached per process."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from sqlalchemy import bindparam, or_, select
from sqlalchemy.dialects.postgresql import distinct_on, insert
from sqlalchemy.orm import Session

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.faults import CatalogueInvalid, fault
from services.cases.contract.errors import NoSuchCaseType
from services.cases.model import CaseTypeVersion
from services.chassis.db.planned import PLANNED

_compiled: dict[tuple[str, int], CaseType] = {}
_newest: dict[tuple[str, str], tuple[datetime, CaseType]] = {}
"""Cache of the newest case type version by utility and code, with the time of the lookup."""
CACHE_TTL = timedelta(seconds=1)
"""Lifetime of a cache entry: how long a version published by another process can go unnoticed."""
_NEWEST_VALID = (
    select(CaseTypeVersion.code, CaseTypeVersion.version)
    .ext(distinct_on(CaseTypeVersion.code))
    .where(
        CaseTypeVersion.utility.in_(["", bindparam("utility")]),
        or_(CaseTypeVersion.valid_from.is_(None), CaseTypeVersion.valid_from <= bindparam("at")),
    )
    .order_by(CaseTypeVersion.code, CaseTypeVersion.utility.desc(), CaseTypeVersion.version.desc())
    .execution_options(**PLANNED)
)
"""The newest valid version of each type, preferring the utility's own versions."""
_NEWEST_OF_TYPE = _NEWEST_VALID.where(CaseTypeVersion.code == bindparam("code"))


def publish(session: Session, types: Iterable[CaseType], at: datetime) -> int:
    """Publish the case type versions that are not stored yet and return their count.

    Raises CatalogueInvalid if the content of a published version has changed: existing cases use
    it, so a change needs a new version number.
    """
    clear_newest_cache()
    published = 0
    for case_type in types:
        key = {"code": case_type.definition.code, "version": case_type.definition.version}
        inserted = session.execute(
            insert(CaseTypeVersion)
            .values(
                **key,
                fingerprint=case_type.fingerprint,
                source=case_type.source,
                published_at=at,
                valid_from=None,
            )
            .on_conflict_do_nothing()
            .returning(CaseTypeVersion.code)
        ).scalar_one_or_none()
        published += inserted is not None
        published_as = session.scalar(select(CaseTypeVersion.fingerprint).filter_by(**key))
        if published_as != case_type.fingerprint:
            taken = fault("version_taken", case_type.source, ("version",), version=key["version"])
            raise CatalogueInvalid(case_type.definition.code, [taken])
    return published


def clear_newest_cache() -> None:
    """Clear this process's cache of the newest case type versions."""
    _newest.clear()


def get(session: Session, code: str, version: int) -> CaseType:
    """Return a specific version of a case type. Raises NoSuchCaseType."""
    key = (code, version)
    if key not in _compiled:
        source = session.scalar(
            select(CaseTypeVersion.source).filter_by(code=code, version=version)
        )
        if source is None:
            raise NoSuchCaseType
        _compiled[key] = CaseType(source, published=True)
    return _compiled[key]


def get_newest(session: Session, utility: str, code: str, at: datetime) -> CaseType:
    """Return the case type version that a case created at `at` uses. Raises NoSuchCaseType."""
    cached_at, cached = _newest.get((utility, code), (None, None))
    if cached and cached_at and timedelta(0) <= at - cached_at < CACHE_TTL:
        return cached
    row = session.execute(_NEWEST_OF_TYPE, {"utility": utility, "at": at, "code": code}).first()
    if row is None:
        raise NoSuchCaseType
    case_type = get(session, row.code, row.version)
    _newest[utility, code] = at, case_type
    return case_type


def get_to_apply_for(session: Session, utility: str, code: str, at: datetime) -> CaseType:
    """Return the newest version of a type that has applicants. Raises NoSuchCaseType."""
    case_type = get_newest(session, utility, code, at)
    if case_type.definition.is_ex_officio:
        raise NoSuchCaseType
    return case_type


def find_newest(session: Session, utility: str, code: str, at: datetime) -> CaseType | None:
    """Return the newest valid version of a case type, or None if the type does not exist."""
    try:
        return get_newest(session, utility, code, at)
    except NoSuchCaseType:
        return None


def list_newest(
    session: Session, utility: str, at: datetime, *, ex_officio: bool = False
) -> list[CaseType]:
    """Return the newest valid version of every case type, in catalogue order.

    Those that only the utility starts are left out, unless `ex_officio` is set.
    """
    rows = session.execute(_NEWEST_VALID, {"utility": utility, "at": at}).all()
    types = [get(session, row.code, row.version) for row in rows]
    types = [each for each in types if ex_officio or not each.definition.is_ex_officio]
    return sorted(
        types, key=lambda case_type: (case_type.definition.order, case_type.definition.code)
    )


def get_visible(session: Session, utility: str, code: str, version: int) -> CaseType:
    """Return a case type version. Raises NoSuchCaseType if it is missing or another utility's."""
    row = session.get(CaseTypeVersion, (code, version))
    if row is None or row.utility not in {"", utility}:
        raise NoSuchCaseType
    return get(session, code, version)
