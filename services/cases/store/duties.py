"""Queries for permit obligations (`Duty`)."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from services.cases.contract.operations.duties import ListDuties
from services.cases.model import Case, Duty
from services.cases.store.access import visible
from services.chassis.db import moving_lists
from services.chassis.db.work import Work


def list_of_case(session: Session, case_id: str) -> list[Duty]:
    """Return a case's permit obligations, open and fulfilled, by due date."""
    duties = select(Duty).where(Duty.case_id == case_id).order_by(Duty.due_at, Duty.id)
    return list(session.scalars(duties))


def page(work: Work, wanted: ListDuties) -> tuple[Sequence[tuple[Duty, Case]], str | None]:
    """Return a page of open permit obligations on visible cases, and the next cursor."""
    conditions = [Duty.answered_at.is_(None), visible(work.actor)]
    if wanted.overdue:
        conditions.append(Duty.due_at <= work.now)
    listed = select(Duty, Case).join(Case, Case.id == Duty.case_id).where(*conditions)
    return moving_lists.page(
        work.session,
        wanted,
        listed,
        by=Duty.due_at,
        ids=[Duty.id],
        moved=moving_lists.written(Duty),
        limit=wanted.limit,
    )
