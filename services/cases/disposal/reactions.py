"""The handler that deletes a case when the documents service orders its disposal."""

from __future__ import annotations

from services.cases.case import changes
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.journal import CaseDisposed
from services.cases.disposal import store
from services.cases.domain.statuses import ENDED
from services.cases.store import cases
from services.chassis.db.work import Work
from services.documents.contract.events import DisposalOrdered


def on_disposal_ordered(event: DisposalOrdered, work: Work) -> None:
    """Delete the case, unless it has changed, has an open obligation or a running follow-up."""
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or row.status not in ENDED or row.updated_at > event.unchanged_since:
        return
    case = lock_as_system(work, row)
    if case.after_approval.duties_open or store.has_running_follow_up(work.session, row.id):
        return
    work.emit(CaseDisposed(case_id=row.id, number=row.number or "", rule_id=event.rule_id))
    changes.record_disposal(work, row)
    store.delete_case(work.session, row, work.now)
