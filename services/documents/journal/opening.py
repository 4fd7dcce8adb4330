"""Whether the applicant has opened a decision letter (eForvaltningsforskriften § 8)."""

from __future__ import annotations

from sqlalchemy import exists, select, update

from services.chassis.db.work import Work
from services.documents.contract.events import DecisionOpened, DecisionUnopened
from services.documents.model import CaseAccess, Document
from services.documents.store.access import shown_to_firms

BATCH_SIZE = 50


def record_opening(work: Work, row: Document) -> None:
    """Record the first time that a user of the applicant firm opens a decision letter."""
    if row.remind_at is None or row.opened_at or work.actor.audience != "contractor":
        return
    is_applicant = exists().where(
        CaseAccess.case_id == row.case_id, CaseAccess.firm_id == work.actor.firm_id
    )
    first = update(Document).where(Document.id == row.id, Document.opened_at.is_(None))
    opened = first.where(is_applicant).values(opened_at=work.now).returning(Document.id)
    if work.session.scalar(opened):
        work.emit(DecisionOpened(case_id=row.case_id, document_id=row.id), utility=row.utility)


def remind_of_unopened_decisions(work: Work) -> int:
    """Request one more notification for each decision letter that is unopened after a week.

    A replaced letter gets none, and a shielded one gets it when the firm can open it again.
    """
    rows = work.session.scalars(
        select(Document)
        .where(
            Document.remind_at <= work.now,
            Document.opened_at.is_(None),
            Document.reminded_at.is_(None),
            Document.replaced_by.is_(None),
            shown_to_firms(),
        )
        .order_by(Document.remind_at)
        .limit(BATCH_SIZE)
        .with_for_update(skip_locked=True)
    ).all()
    for row in rows:
        row.reminded_at = work.now
        unopened = DecisionUnopened(
            case_id=row.case_id, document_id=row.id, issued_at=row.created_at
        )
        work.emit(unopened, utility=row.utility)
    return len(rows)
