"""The periodic task that orders the disposal of cases."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.messages import Actor
from services.documents.contract.events import DisposalOrdered
from services.documents.model import Disposal
from services.documents.retention import store

BATCH_SIZE = 100
GRACE_PERIOD = timedelta(days=7)
"""How long after its approval a rule first deletes anything, so that a mistake can be undone."""


def order_disposals(work: Work) -> int:
    """Ask the cases service to delete the cases that are due. It knows whether one is in use."""
    ordered = 0
    for rule in store.lock_in_force(work.session):
        if rule.approved_at is None or work.now < rule.approved_at + GRACE_PERIOD:
            continue
        for case in store.list_due(work.session, rule, work.now, BATCH_SIZE):
            work.session.merge(
                Disposal(
                    case_id=case.case_id,
                    utility=case.utility,
                    number=case.number,
                    rule_id=rule.id,
                    ordered_at=work.now,
                    archive_number=store.archive_number(work.session, case.case_id),
                    documents=case.journal_length,
                )
            )
            order = DisposalOrdered(
                case_id=case.case_id,
                rule_id=rule.id,
                unchanged_since=store.cutoff(rule, work.now),
                sources=store.list_sources(work.session, case.case_id),
            )
            work.emit(order, utility=case.utility, by=Actor.system("documents", case.utility))
            ordered += 1
    return ordered
