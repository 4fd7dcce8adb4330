"""Storage of a utility's case-handling rules, with defaults for a utility that has set none."""

from __future__ import annotations

from typing import Any

from sqlalchemy import bindparam, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.errors import NoSuchCaseType
from services.cases.contract.types.rules import RulesView
from services.cases.model import UtilityRules
from services.chassis.db.planned import PLANNED, run_planned
from services.chassis.db.work import once_per_read

_IS_WITHHELD = """
SELECT true FROM utility_rules WHERE utility = %(utility)s AND not_offered ? %(code)s
"""

_OF_UTILITY = (
    select(UtilityRules).filter_by(utility=bindparam("utility")).execution_options(**PLANNED)
)


@once_per_read
def get(session: Session, utility: str) -> RulesView:
    """Return the utility's rules.

    By default the portal is open and both firms confirm transfers.
    """
    row = session.scalar(_OF_UTILITY, {"utility": utility})
    if row is None:
        return RulesView(utility=utility)
    return RulesView(
        utility=utility,
        opens_at=row.opens_at,
        transfer=row.transfer,
        duty_forms=row.duty_forms,
        not_offered=row.not_offered,
        owner_confirms=row.owner_confirms,
        decide_alone=row.decide_alone,
    )


def lock(session: Session, utility: str) -> None:
    """Lock the utility's rules until the transaction ends."""
    session.get(UtilityRules, utility, with_for_update=True)


def ensure_offered(session: Session, utility: str, code: str) -> None:
    """Raise NoSuchCaseType if the utility does not accept new cases of this type."""
    if run_planned(session, _IS_WITHHELD, {"utility": utility, "code": code}):
        raise NoSuchCaseType


def add_defaults(session: Session, utility: str, choices: dict[str, Any]) -> None:
    """Store a utility's initial rules, unless it already has rules."""
    session.execute(
        insert(UtilityRules)
        .values(**{**_defaults(utility), **choices})
        .on_conflict_do_nothing(index_elements=["utility"])
    )
    session.expire_all()


def update(session: Session, utility: str, choices: dict[str, Any]) -> None:
    """Update the given rules of a utility and leave the others unchanged."""
    session.execute(
        insert(UtilityRules)
        .values(**{**_defaults(utility), **choices})
        .on_conflict_do_update(index_elements=["utility"], set_=choices)
    )
    session.expire_all()


def _defaults(utility: str) -> dict[str, Any]:
    """Return the default rules as column values."""
    return RulesView(utility=utility).model_dump(exclude={"version"})
