"""Queries for repair orders, and what orders and notices store on their cases."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import false, literal_column, or_, select, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Session

from services.cases.case.plugins import PluginData
from services.cases.contract.operations.repair_orders import ListRepairOrders
from services.cases.model import Case
from services.cases.model.case_indexes import field_of
from services.cases.repair_orders.rules import Fulfils, Terms
from services.chassis.db import moving_lists
from services.chassis.norway import Property

TERMS, FULFILS = PluginData("repair", Terms), PluginData("fulfils", Fulfils)
_ORDERS = select(Case).where(text("lifecycle = 'repair'"))  # a literal, for the partial index
_OPEN = _ORDERS.where(Case.status.in_(("in_progress", "appealed")))


def lock_neglected(session: Session, now: datetime) -> Sequence[Case]:
    """Lock the open orders that are due but not yet in the queue, or have nobody responsible."""
    is_due = (Case.waiting_on == "nobody") & (Case.due_at <= now)
    found = _OPEN.where(is_due | Case.caseworker_id.is_(None))
    return session.scalars(found.with_for_update(of=Case, skip_locked=True)).all()


def find(session: Session, utility: str, number: str) -> Case | None:
    return session.scalar(_ORDERS.where(Case.utility == utility, Case.number == number))


_PROPERTIES = literal_column(f"(form -> {field_of('properties')})", JSONB)


def list_open_on(session: Session, utility: str, properties: Sequence[Property]) -> Sequence[Case]:
    """Return the open orders that concern any of the plots."""
    plots = ([each.model_dump(include={"kommunenr", "gnr", "bnr"})] for each in properties)
    there = or_(false(), *(_PROPERTIES.contains(each) for each in plots))
    return session.scalars(_OPEN.where(Case.utility == utility, there)).all()


def page(session: Session, utility: str, wanted: ListRepairOrders, limit: int) -> moving_lists.Page:
    """Return the open orders by deadline, or the ended ones with the latest deadline first."""
    found = _ORDERS.filter_by(status="closed") if wanted.ended else _OPEN
    return moving_lists.page(
        session,
        wanted,
        found.where(Case.utility == utility),
        by=Case.expected_by,
        ids=[Case.id],
        moved=moving_lists.written(Case),
        limit=limit,
        descending=wanted.ended,
    )
