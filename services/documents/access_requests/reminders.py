"""The periodic task that reminds staff of unanswered access requests."""

from __future__ import annotations

from sqlalchemy import select

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.documents.contract.events import AccessRequestDue
from services.documents.model import AccessRequest


def remind_of_access_requests(work: Work) -> int:
    """Remind once on a request's last day, and again if that day is moved."""
    due = select(AccessRequest).where(
        AccessRequest.answered_at.is_(None),
        AccessRequest.due_on <= work.now.astimezone(OSLO).date(),
        AccessRequest.reminded_of.is_distinct_from(AccessRequest.due_on),
    )
    rows = work.session.scalars(due.limit(50).with_for_update(skip_locked=True)).all()
    for row in rows:
        row.reminded_of = row.due_on
        event = AccessRequestDue(request_id=row.id, reference=row.reference, due_on=row.due_on)
        work.emit(event, utility=row.utility)
    return len(rows)
