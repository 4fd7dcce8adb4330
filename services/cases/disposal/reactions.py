"""The handler that deletes a case when the documents service orders its disposal."""

from __future__ import annotations

from services.cases.case import step_records
from services.cases.case.locked import LockedCase
from services.cases.case.sweeping import lock_as_system
from services.cases.contract.events.journal import JournalRestated
from services.cases.contract.types.records import CaseRecord
from services.cases.disposal import store
from services.cases.disposal.deleting import delete_case
from services.cases.domain.statuses import ENDED
from services.cases.journal import contents
from services.cases.store import cases
from services.chassis.db.work import Work
from services.documents.contract.events import DisposalOrdered


def on_disposal_ordered(event: DisposalOrdered, work: Work) -> None:
    """Delete the case, unless it has changed, has an open obligation or a running follow-up.

    A case with an effect on another is retained as long as that one.

    Records that the archive lacks are published instead, and a new order follows their hand-over.
    """
    row = cases.lock_for_event(work.session, event.case_id, work.actor.utility)
    if row is None or row.status not in ENDED or row.updated_at > event.unchanged_since:
        return
    case = lock_as_system(work, row)
    if case.after_approval.duties_open or store.has_running_follow_up(work.session, row.id):
        return
    if case.main_case:  # it has the main case's drawings, or the reason why its permit ended
        return
    if lacking := _not_archived(case, event.sources):
        case.emit(JournalRestated, records=lacking)
        return
    delete_case(work, row, rule_id=event.rule_id)


def _not_archived(case: LockedCase, sources: list[str] | None) -> list[CaseRecord]:
    found = [*contents.list_records(case), *contents.collect_notes(case)]
    if sources is None:  # ordered by an earlier release, which archived all the other kinds
        return [each for each in found if each.internal or each.subject in step_records.ACTIONS]
    # An acceptance is archived as a letter, which has no source.
    return [x for x in found if x.source not in sources and x.subject != "accept_notice"]
