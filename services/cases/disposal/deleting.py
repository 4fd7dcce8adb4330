"""The deletion of a case, in this service and the others."""

from __future__ import annotations

from services.cases.case import changes
from services.cases.contract.events.journal import CaseDisposed
from services.cases.disposal import store
from services.cases.model import Case
from services.chassis.db.work import Work


def delete_case(work: Work, row: Case, *, rule_id: str) -> None:
    """Delete a locked case. This empties the session."""
    work.emit(CaseDisposed(case_id=row.id, number=row.number or "", rule_id=rule_id))
    changes.record_disposal(work, row)
    store.delete_case(work.session, row, work.now)
