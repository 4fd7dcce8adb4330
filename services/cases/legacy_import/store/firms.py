"""Queries that match the firms named in legacy cases to firms approved now or later."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from sqlalchemy import Row, and_, func, select, text
from sqlalchemy.orm import Session, aliased

from services.cases.model import AwaitedParty, Case, KnownFirm

MAX_LISTED = 100
"""Maximum missing firms listed; the next ones appear as these are approved."""
_NAMED = aliased(KnownFirm)
_IS_APPROVED_FIRM = and_(
    KnownFirm.utility == _NAMED.utility,
    KnownFirm.firm_id == func.coalesce(_NAMED.merged_into, _NAMED.firm_id),
    KnownFirm.status == "approved",
)
"""Join from an organisation number to its approved firm, following mergers.

Anyone can register with another firm's number, so an unapproved firm gets no cases.
"""
_MISSING = text(
    """
    SELECT staged_case.orgnr, coalesce(max((cells || mended) ->> 'firm'), '') AS name,
        count(*) AS rows, count(*) FILTER (WHERE NOT has_ended) AS open
    FROM staged_case LEFT JOIN known_firm ON known_firm.utility = staged_case.utility
        AND known_firm.orgnr = staged_case.orgnr AND status NOT IN ('waiting', 'rejected')
    WHERE staged_case.utility = :utility AND staged_case.orgnr <> '' AND firm_id IS NULL
    GROUP BY 1 ORDER BY 4 DESC, 3 DESC, 1 LIMIT :most
    """
)


def find(session: Session, utility: str, orgnrs: Collection[str]) -> dict[str, KnownFirm]:
    """Return the approved firms for the given organisation numbers, keyed by number."""
    rows = session.execute(
        select(_NAMED.orgnr, KnownFirm)
        .join(KnownFirm, _IS_APPROVED_FIRM)
        .where(_NAMED.utility == utility, _NAMED.orgnr.in_(orgnrs))
    )
    return {row.orgnr: row.KnownFirm for row in rows}


def count_missing(session: Session, utility: str) -> Sequence[Row[Any]]:
    """Count staged rows per firm that is not approved yet, firms with most open cases first."""
    return session.execute(_MISSING, {"utility": utility, "most": MAX_LISTED}).all()


def lock_unlinked_applicants(session: Session, limit: int) -> Sequence[tuple[Case, KnownFirm]]:
    """Lock a batch of one utility's imported cases whose applicant has since been approved."""
    found = (
        select(Case, KnownFirm)
        .join(_NAMED, and_(_NAMED.utility == Case.utility, _NAMED.orgnr == Case.firm_orgnr))
        .join(KnownFirm, _IS_APPROVED_FIRM)
        .where(Case.firm_id == "")
    )
    utility = session.scalar(found.with_only_columns(Case.utility).limit(1))
    if utility is None:
        return []
    rows = session.execute(
        found.where(Case.utility == utility).limit(limit).with_for_update(of=Case, skip_locked=True)
    )
    return [(case, firm) for case, firm in rows]


def lock_unlinked_parties(
    session: Session, limit: int
) -> Sequence[tuple[AwaitedParty, Case, KnownFirm]]:
    """Lock a batch of imported cases whose designer or builder has since been approved."""
    found = (
        select(AwaitedParty, Case, KnownFirm)
        .join(Case, Case.id == AwaitedParty.case_id)
        .join(
            _NAMED,
            and_(_NAMED.utility == AwaitedParty.utility, _NAMED.orgnr == AwaitedParty.orgnr),
        )
        .join(KnownFirm, _IS_APPROVED_FIRM)
    )
    utility = session.scalar(found.with_only_columns(AwaitedParty.utility).limit(1))
    if utility is None:
        return []
    rows = session.execute(
        found.where(AwaitedParty.utility == utility)
        .limit(limit)
        .with_for_update(of=Case, skip_locked=True)
    )
    return [(awaited, case, firm) for awaited, case, firm in rows]
