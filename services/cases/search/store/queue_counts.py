"""The counts of the queue's tabs and work lists, as one statement (decision 12).

Each count repeats the condition of its list. `test_queue.py` checks that the two agree.
"""

from __future__ import annotations

from functools import cache
from typing import Any

from sqlalchemy import ColumnElement, Executable, Select, Text, and_, bindparam, func, select

from services.cases.contract.types.queue import MAX_TOTAL, QueueCounts
from services.cases.domain.transitions.base import APPROVED, BUILDING
from services.cases.domain.zones import FALLBACK
from services.cases.model import Case, DeliveredItem, Duty, FirmRequest, Letter
from services.cases.store import filters, paper_appeals
from services.cases.store.access import visible_to
from services.cases.store.firm_requests import FOR_TIME, is_waiting
from services.chassis.db.planned import planned_with_constants
from services.chassis.db.work import Work

_UTILITY, _ME = bindparam("utility", type_=Text), bindparam("me", type_=Text)
_NOW = bindparam("now", type_=Case.updated_at.type)
_VISIBLE = visible_to("staff", _UTILITY, "")


def count(work: Work) -> QueueCounts:
    """Return the counts for a member of staff who may read cases."""
    actor = work.actor
    values = {"utility": actor.utility, "me": actor.user_id, "now": work.now}
    found = dict(work.session.execute(_statement(), values).one()._mapping)
    to_handle = found.pop("to_handle") + found.pop("to_watch")
    to_approve = found["awaiting_approval"] - found.pop("own_proposals")
    my_turn = to_handle * actor.has("caseworker") + to_approve * actor.has("approver")
    return QueueCounts(my_turn=my_turn, **found)


@cache
def _statement() -> Executable:
    """Build the statement once, because every page of the operator portal runs it."""
    ours, proposed = Case.waiting_on == "utility", Case.status == "awaiting_approval"
    tabs: dict[str, ColumnElement[bool]] = {
        "to_handle": filters.to_handle(_ME),
        "waiting_on_utility": ours,
        "mine": Case.caseworker_id == _ME,
        "unassigned": and_(ours, Case.caseworker_id.is_(None)),
        "without_zone": and_(ours, Case.zone == FALLBACK),
        "awaiting_approval": proposed,
        "waiting_on_firm": Case.waiting_on == "firm",
    }
    lists = {
        "to_watch": select(Case.id).where(_VISIBLE, filters.to_watch(_ME)),
        "own_proposals": select(Case.id).where(
            _VISIBLE, proposed, filters.PROPOSER == _ME, ~filters.DECIDED_ALONE
        ),
        "all": select(Case.id).where(_VISIBLE).order_by(Case.sent_order).limit(MAX_TOTAL + 1),
        "unanswered_letters": _unanswered_letters(),
        "unchecked_documentation": _unchecked_documentation(),
        "overdue_duties": _overdue_duties(),
        "time_requests": _time_requests(),
        "unlinked_appeals": paper_appeals.unlinked(_UTILITY).with_only_columns(Case.id),
    }
    # The tabs share one index-only scan of `ix_case_queue_counts`.
    counts = select(
        *(func.count().filter(condition).label(name) for name, condition in tabs.items()),
        *(
            select(func.count()).select_from(rows.subquery()).scalar_subquery().label(name)
            for name, rows in lists.items()
        ),
    ).where(_VISIBLE, Case.waiting_on != "nobody")
    return planned_with_constants(counts)


def _unanswered_letters() -> Select[Any]:
    return (
        select(Letter.case_id)
        .join(Case, Case.id == Letter.case_id)
        .where(
            _VISIBLE,
            Letter.utility == _UTILITY,
            Letter.closed_at.is_(None),
            Letter.due_at <= _NOW,
            Case.status == "information_requested",
        )
    )


def _unchecked_documentation() -> Select[Any]:
    delivered = select(DeliveredItem.case_id).where(DeliveredItem.status == "delivered")
    in_progress = Case.status.in_([*APPROVED, *BUILDING, "appealed"])
    return select(Case.id).where(_VISIBLE, in_progress, Case.id.in_(delivered))


def _overdue_duties() -> Select[Any]:
    return (
        select(Duty.id)
        .join(Case, Case.id == Duty.case_id)
        .where(_VISIBLE, Duty.answered_at.is_(None), Duty.due_at <= _NOW)
    )


def _time_requests() -> Select[Any]:
    return (
        select(FirmRequest.id)
        .join(Case, Case.id == FirmRequest.case_id)
        .where(_VISIBLE, FirmRequest.utility == _UTILITY, FOR_TIME, is_waiting(_NOW))
    )
