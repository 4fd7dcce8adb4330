"""Query for the forms of search hits, from which `search/rules.py` picks the matching answers."""

from __future__ import annotations

from typing import Any, NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.cases.domain.withheld import Withheld
from services.cases.model import Case
from services.chassis.db.work import once_per_read


class SearchedForm(NamedTuple):
    """A case's form, with the Norwegian stems of the search words."""

    case_id: str
    type: str
    type_version: int
    values: dict[str, Any]
    withheld: Withheld | None
    stems: list[str]


@once_per_read
def list_forms(session: Session, case_ids: tuple[str, ...], q: str) -> list[SearchedForm]:
    """Return the forms of cases that the caller has already been allowed to list."""
    stems = func.tsvector_to_array(func.to_tsvector("norwegian", q))
    forms = select(Case.id, Case.type, Case.type_version, Case.form, Case.withheld, stems)
    return [SearchedForm(*row) for row in session.execute(forms.where(Case.id.in_(case_ids)))]
