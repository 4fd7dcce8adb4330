"""Firms that earlier cases name: those in the portal, and those that come later."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from sqlalchemy import Row, and_, func, select, text
from sqlalchemy.orm import Session, aliased

from services.cases.model import AwaitedParty, Case, KnownFirm

MOST_SHOWN = 100
"""Firms on one page; when these are let in, the next come."""
_NAMED = aliased(KnownFirm)
_STANDS_FOR = and_(
    KnownFirm.utility == _NAMED.utility,
    KnownFirm.firm_id == func.coalesce(_NAMED.merged_into, _NAMED.firm_id),
    KnownFirm.status == "approved",
)
"""The firm of a number, or the one it was merged into. Anybody can register with another firm's
number, so nothing is given to a firm before the utility has let it in."""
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
    """By organisation number, those that have been let in."""
    rows = session.execute(
        select(_NAMED.orgnr, KnownFirm)
        .join(KnownFirm, _STANDS_FOR)
        .where(_NAMED.utility == utility, _NAMED.orgnr.in_(orgnrs))
    )
    return {row.orgnr: row.KnownFirm for row in rows}


def count_missing(session: Session, utility: str) -> Sequence[Row[Any]]:
    """Those with open cases first."""
    return session.execute(_MISSING, {"utility": utility, "most": MOST_SHOWN}).all()


def lock_applied(session: Session, most: int) -> Sequence[tuple[Case, KnownFirm]]:
    """Cases whose applicant has been let in since, of one utility."""
    found = (
        select(Case, KnownFirm)
        .join(_NAMED, and_(_NAMED.utility == Case.utility, _NAMED.orgnr == Case.firm_orgnr))
        .join(KnownFirm, _STANDS_FOR)
        .where(Case.firm_id == "")
    )
    utility = session.scalar(found.with_only_columns(Case.utility).limit(1))
    if utility is None:
        return []
    rows = session.execute(
        found.where(Case.utility == utility).limit(most).with_for_update(of=Case, skip_locked=True)
    )
    return [(case, firm) for case, firm in rows]


def lock_joined(session: Session, most: int) -> Sequence[tuple[AwaitedParty, Case, KnownFirm]]:
    """The same for their designers and builders."""
    found = (
        select(AwaitedParty, Case, KnownFirm)
        .join(Case, Case.id == AwaitedParty.case_id)
        .join(
            _NAMED,
            and_(_NAMED.utility == AwaitedParty.utility, _NAMED.orgnr == AwaitedParty.orgnr),
        )
        .join(KnownFirm, _STANDS_FOR)
    )
    utility = session.scalar(found.with_only_columns(AwaitedParty.utility).limit(1))
    if utility is None:
        return []
    rows = session.execute(
        found.where(AwaitedParty.utility == utility)
        .limit(most)
        .with_for_update(of=Case, skip_locked=True)
    )
    return [(awaited, case, firm) for awaited, case, firm in rows]
