"""The periodic task that publishes what the journal lacks."""

from __future__ import annotations

from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.journal import JournalRestated
from services.cases.journal import contents, store
from services.chassis.db.work import Work


def restate_journals(work: Work) -> int:
    """Publish all the records of a batch of cases from the backlog."""
    rows = store.take_backlog(work.session)
    for row in rows:
        case = lock_as_system(work, row)
        case.emit(JournalRestated, records=contents.list_records(case))
    return len(rows)
