"""A utility's rules for work orders: its own overrides on top of the catalogue defaults."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.types.orders import OrderRules
from services.cases.domain.deadlines import local_day
from services.cases.model import OrderSetup
from services.chassis.db.planned import PLANNED
from services.chassis.db.work import once_per_read

_OF_UTILITY = (
    select(OrderSetup).filter_by(utility=bindparam("utility")).execution_options(**PLANNED)
)


@once_per_read
def get(session: Session, utility: str) -> OrderRules:
    """Return the utility's current order rules, without locking."""
    return view(session.scalar(_OF_UTILITY, {"utility": utility}))


def lock(session: Session, utility: str) -> OrderSetup:
    """Lock the utility's order setup row, so that time windows are booked one order at a time."""
    session.execute(
        insert(OrderSetup)
        .values(utility=utility, kinds={}, closed=[], crews=[], year=0, last=0)
        .on_conflict_do_nothing()
    )
    return session.scalars(
        select(OrderSetup)
        .where(OrderSetup.utility == utility)
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one()


def view(setup: OrderSetup | None) -> OrderRules:
    """Build the effective order rules: catalogue defaults with the utility's overrides applied."""
    own: dict[Any, Any] = dict(setup.kinds) if setup else {}
    kinds = [
        kind.model_copy(update=dict(own[kind.kind])) if kind.kind in own else kind
        for kind in order_kinds().values()
    ]
    return OrderRules(
        kinds=kinds, closed=setup.closed if setup else [], crews=setup.crews if setup else []
    )


def next_number(setup: OrderSetup, at: datetime) -> str:
    """Allocate the next order number, such as `B-2026-000012` (B for bestilling).

    The year is in Oslo time. `setup` holds the counter and must be locked.
    """
    year = local_day(at).year
    if year > setup.year:  # a request begun before New Year can commit after a later one
        setup.year, setup.last = year, 0
    setup.last += 1
    return f"B-{setup.year}-{setup.last:06d}"
