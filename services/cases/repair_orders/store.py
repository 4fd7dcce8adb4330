"""Queries for open repair orders."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import false, or_, select
from sqlalchemy.orm import Session

from services.cases.model import Case
from services.cases.model.case_indexes import OPEN_REPAIR
from services.chassis.norway import Property


def lock_overdue(session: Session, now: datetime) -> Sequence[Case]:
    """Lock a batch of those whose deadline has passed and that are not yet in the queue."""
    due = select(Case).where(OPEN_REPAIR, Case.waiting_on == "nobody", Case.due_at <= now)
    return session.scalars(due.limit(50).with_for_update(of=Case, skip_locked=True)).all()


def lock_on(session: Session, utility: str, properties: Sequence[Property]) -> Sequence[Case]:
    """Lock those that concern any of the plots."""
    plots = ([each.model_dump(include={"kommunenr", "gnr", "bnr"})] for each in properties)
    there = or_(false(), *(Case.form["properties"].contains(each) for each in plots))
    found = select(Case).where(OPEN_REPAIR, Case.utility == utility, there)
    return session.scalars(found.order_by(Case.id).with_for_update(of=Case)).all()
