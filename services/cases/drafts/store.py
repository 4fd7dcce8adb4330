"""Query for duplicates: open cases of the same type on the same property."""

from __future__ import annotations

from sqlalchemy import cast, select
from sqlalchemy.dialects.postgresql import TSQUERY

from services.cases.catalogue.case_type import CaseType
from services.cases.contract.types.drafts import Duplicate
from services.cases.model import Case
from services.cases.store.words import INDEXED_WORDS
from services.chassis.db.work import Work

MAX_DUPLICATES = 5


def find_duplicates(work: Work, case: Case, case_type: CaseType) -> list[Duplicate]:
    """Return the open cases of the same type on the same property.

    The firm's own are listed; other firms' cases appear as one anonymous entry (decision 13).
    """
    keys = sorted({place.plot for place in case_type.properties(case.form)})
    if not keys:
        return []
    requested = " | ".join(f"'{key}'" for key in keys)
    similar = work.session.scalars(
        select(Case)
        .where(
            Case.utility == case.utility,
            Case.type == case.type,
            Case.id != case.id,
            Case.submitted_at.is_not(None),
            Case.waiting_on != "nobody",
            INDEXED_WORDS.op("@@")(cast(requested, TSQUERY)),
        )
        .order_by(Case.updated_at.desc(), Case.id)
        .limit(MAX_DUPLICATES * 4)
    ).all()
    own = [each for each in similar if each.firm.firm_id == case.firm.firm_id]
    shown = [Duplicate(own=True, case=each.ref) for each in own[:MAX_DUPLICATES]]
    return [*shown, Duplicate(own=False)] if len(own) < len(similar) else shown
