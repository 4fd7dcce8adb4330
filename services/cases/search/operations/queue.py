"""Operations for the staff queue's counts, options and columns."""

from __future__ import annotations

from typing import get_args

from services.cases.contract.operations.queue import (
    ChooseQueueColumns,
    GetQueueCounts,
    GetQueueOptions,
)
from services.cases.contract.types.queue import QueueColumn, QueueColumns, QueueCounts, QueueOptions
from services.cases.search.store import queue_counts, queue_options, saved_views
from services.cases.store import case_types, identity
from services.cases.store.access import side_of
from services.chassis.db.work import Work, autocommit


@autocommit
def get_queue_counts(_request: GetQueueCounts, work: Work) -> QueueCounts:
    """Count the cases on each tab and work list in one statement, which reads no ended case."""
    return queue_counts.count(work) if side_of(work.actor) == "staff" else QueueCounts()


@autocommit
def get_queue_options(_request: GetQueueOptions, work: Work) -> QueueOptions:
    """Return the caller's columns and saved views, and the choices of the filters.

    The types include those that are no longer offered, because their cases remain.
    """
    session, utility = work.session, work.actor.utility
    types = [
        each.definition
        for each in case_types.list_newest(session, utility, work.now, ex_officio=True)
    ]
    return QueueOptions(
        columns=queue_options.get_columns(work),
        views=[saved.view() for saved in saved_views.list_own(work)],
        caseworkers=identity.list_staff(session, utility, "caseworker"),
        types={each.code: each.title for each in types},
        zones=queue_options.list_zone_names(work),
    )


def choose_queue_columns(request: ChooseQueueColumns, work: Work) -> QueueColumns:
    """Store the caller's columns, in display order and without duplicates."""
    columns = [each for each in get_args(QueueColumn) if each in request.columns]
    queue_options.set_columns(work, columns)
    return QueueColumns(columns=columns)
