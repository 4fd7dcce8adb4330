"""What a utility has chosen, with the defaults of one that has chosen nothing."""

from __future__ import annotations

from typing import Any

from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.errors import NoSuchCaseType
from services.cases.contract.types.rules import RulesView
from services.cases.model import UtilityRules

_IS_WITHHELD = """
SELECT EXISTS (SELECT FROM utility_rules WHERE utility = %(utility)s AND not_offered ? %(code)s)
"""


def get(session: Session, utility: str) -> RulesView:
    """Open, and transfers confirmed by both firms, unless it has chosen otherwise."""
    row = session.get(UtilityRules, utility)
    if row is None:
        return RulesView(utility=utility)
    return RulesView(
        utility=utility,
        opens_at=row.opens_at,
        transfer=row.transfer,
        duty_forms=row.duty_forms,
        not_offered=row.not_offered,
    )


def lock(session: Session, utility: str) -> None:
    """Nobody else chooses for the utility until the transaction ends."""
    session.get(UtilityRules, utility, with_for_update=True)


def ensure_offered(session: Session, utility: str, code: str) -> None:
    """Raises NoSuchCaseType for a type the utility takes no new cases of."""
    asked = {"utility": utility, "code": code}
    if session.connection().exec_driver_sql(_IS_WITHHELD, asked).scalar_one():
        raise NoSuchCaseType


def add_defaults(session: Session, utility: str, choices: dict[str, Any]) -> None:
    """What a utility starts with; nothing when it has chosen before."""
    session.execute(
        insert(UtilityRules)
        .values(**{**_defaults(utility), **choices})
        .on_conflict_do_nothing(index_elements=["utility"])
    )
    session.expire_all()


def update(session: Session, utility: str, choices: dict[str, Any]) -> None:
    """Set what is named, leave the rest."""
    session.execute(
        insert(UtilityRules)
        .values(**{**_defaults(utility), **choices})
        .on_conflict_do_update(index_elements=["utility"], set_=choices)
    )
    session.expire_all()


def _defaults(utility: str) -> dict[str, Any]:
    """What stands for one that has chosen nothing, by column."""
    return RulesView(utility=utility).model_dump(exclude={"version"})
