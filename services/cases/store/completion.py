"""Queries for the delivered items of a case's final documentation."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.cases.contract.operations.completion import (
    ListOwedDocumentation,
    ListUncheckedDocumentation,
)
from services.cases.domain.transitions.base import APPROVED, BUILDING
from services.cases.model import Case, DeliveredItem
from services.cases.model.case_indexes import OWING
from services.cases.store.access import visible
from services.chassis.db import moving_lists
from services.chassis.db.work import Work, once_per_read


@once_per_read
def list_deliveries(session: Session, case_id: str) -> dict[str, DeliveredItem]:
    """Return the case's documentation rows by item; an untouched item has no row."""
    rows = session.scalars(select(DeliveredItem).where(DeliveredItem.case_id == case_id))
    return {row.item: row for row in rows}


def page_owed(work: Work, wanted: ListOwedDocumentation) -> tuple[Sequence[Case], str | None]:
    """Return a page of visible cases whose firm owes final documentation, and the next cursor."""
    owing = select(Case).where(visible(work.actor), OWING, Case.due_at.is_not(None))
    rows, cursor = moving_lists.page(
        work.session,
        wanted,
        owing,
        by=Case.due_at,
        ids=[Case.id],
        moved=moving_lists.written(Case),
        limit=wanted.limit,
    )
    return [case for (case,) in rows], cursor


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
    moved = Case.id.in_(select(DeliveredItem.case_id).where(moving_lists.written(DeliveredItem)))
    return moving_lists.page(
        work.session,
        wanted,
        waiting,
        by=delivered.c.since,
        ids=[Case.id],
        moved=moved,
        limit=wanted.limit,
    )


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
