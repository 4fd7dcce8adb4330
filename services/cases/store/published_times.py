"""The handling times that the public catalogue shows."""

from __future__ import annotations

from collections.abc import Mapping

from sqlalchemy import bindparam, delete, select
from sqlalchemy.orm import Session

from services.cases.contract.types.reports import TypicalHandlingTime
from services.cases.model import PublishedHandlingTime

_OF_UTILITY = select(PublishedHandlingTime).where(
    PublishedHandlingTime.utility == bindparam("utility")
)


def by_type(session: Session, utility: str) -> dict[str, TypicalHandlingTime]:
    """Map the code of each case type with enough answered cases to its handling time."""
    return {
        row.type: TypicalHandlingTime(
            cases=row.cases, median_days=row.median_days, p90_days=row.p90_days
        )
        for row in session.scalars(_OF_UTILITY, {"utility": utility})
    }


def replace(session: Session, utility: str, times: Mapping[str, TypicalHandlingTime]) -> None:
    """Replace the utility's published handling times, unless they are unchanged."""
    if times == by_type(session, utility):
        return
    session.execute(delete(PublishedHandlingTime).where(PublishedHandlingTime.utility == utility))
    session.add_all(
        PublishedHandlingTime(utility=utility, type=code, **time.model_dump())
        for code, time in times.items()
    )
