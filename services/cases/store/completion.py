"""Queries for the delivered items of a case's final documentation."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import and_, func, or_, select, tuple_
from sqlalchemy.orm import Session

from services.cases.contract.operations.completion import (
    ListOwedDocumentation,
    ListUncheckedDocumentation,
)
from services.cases.domain.transitions.base import APPROVED, BUILDING
from services.cases.model import Case, DeliveredItem
from services.cases.model.case_indexes import OWING
from services.cases.store.access import visible
from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work, once_per_read


@once_per_read
def list_deliveries(session: Session, case_id: str) -> dict[str, DeliveredItem]:
    """Return the case's documentation rows by item; an untouched item has no row."""
    rows = session.scalars(select(DeliveredItem).where(DeliveredItem.case_id == case_id))
    return {row.item: row for row in rows}


def page_owed(work: Work, wanted: ListOwedDocumentation) -> tuple[Sequence[Case], str | None]:
    """Return a page of visible cases whose firm owes final documentation, and the next cursor."""
    owing = select(Case).where(visible(work.actor), OWING, Case.due_at.is_not(None))
    position = cursors.read_time(wanted.cursor)
    if position is not None:
        at, key = position
        owing = owing.where(or_(Case.due_at > at, and_(Case.due_at == at, Case.id > key)))
    rows = work.session.scalars(owing.order_by(Case.due_at, Case.id).limit(wanted.limit + 1)).all()
    return paginate(
        rows, wanted.limit, lambda last: cursors.write(last.due_at or last.created_at, last.id)
    )


def page_unchecked(
    work: Work, wanted: ListUncheckedDocumentation
) -> tuple[Sequence[tuple[Case, datetime]], str | None]:
    """Return a page of visible cases with unchecked documentation, and the next cursor.

    Each case comes with the time of its oldest unchecked delivery. Ended cases are excluded.
    """
    delivered = (
        select(DeliveredItem.case_id, func.min(DeliveredItem.delivered_at).label("since"))
        .where(DeliveredItem.status == "delivered")
        .group_by(DeliveredItem.case_id)
        .subquery()
    )
    waiting = (
        select(Case, delivered.c.since)
        .join(delivered, delivered.c.case_id == Case.id)
        .where(visible(work.actor), Case.status.in_([*APPROVED, *BUILDING, "appealed"]))
    )
    if position := cursors.read_time(wanted.cursor):
        waiting = waiting.where(tuple_(delivered.c.since, Case.id) > position)
    ordered = waiting.order_by(delivered.c.since, Case.id).limit(wanted.limit + 1)
    rows = [(*row,) for row in work.session.execute(ordered)]
    return paginate(rows, wanted.limit, lambda last: cursors.write(last[1], last[0].id))


def remove_file(session: Session, case_id: str, document_id: str) -> bool:
    """Remove an unusable file from its delivered item; return False if no item has the file."""
    for row in list_deliveries(session, case_id).values():
        if row.status == "delivered" and document_id in row.document_ids:
            row.document_ids = [each for each in row.document_ids if each != document_id]
            row.taken = [each for each in row.taken if each.document_id != document_id]
            if not row.document_ids and not row.text:
                session.delete(row)
            return True
    return False


def get_or_add(session: Session, case_id: str, item: str) -> DeliveredItem:
    """Return the row of a documentation item, creating it if needed. The case must be locked."""
    row = session.get(DeliveredItem, (case_id, item))
    if row is None:
        row = DeliveredItem(
            case_id=case_id,
            item=item,
            status="missing",
            text="",
            written_by={},
            document_ids=[],
            taken=[],
        )
        session.add(row)
    return row
