"""Queries for look-ups and exports. Writers hold the lock of `meter_register`."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, delete, func, select, tuple_, update
from sqlalchemy.orm import Session

from services.cases.contract.types.meters import MeterExport, MeterOverview, MeterSwaps
from services.cases.meters.model import Meter, MeterLookup, MeterSwap, MeterSwapExport
from services.chassis.db.work import Work

MAX_EXPORTED, MAX_LISTED = 5000, 50
_IN_ORDER = MeterSwap.case_id, MeterSwap.position


def list_lookups(work: Work, since: datetime) -> Sequence[str]:
    """Return the places that the actor's firm has looked up recently, and delete older ones."""
    own = MeterLookup.utility == work.actor.utility, MeterLookup.firm_id == work.actor.firm_id
    work.session.execute(delete(MeterLookup).where(*own, MeterLookup.at <= since))
    return work.session.scalars(select(MeterLookup.place).where(*own)).all()


def add_export(session: Session, utility: str, now: datetime) -> int:
    """Give the unexported swaps the next number, and return their count."""
    last = session.scalar(select(func.max(MeterSwapExport.number)).filter_by(utility=utility))
    number = (last or 0) + 1
    waiting = select(*_IN_ORDER).filter_by(utility=utility, export=None).order_by(*_IN_ORDER)
    taken = update(MeterSwap).where(tuple_(*_IN_ORDER).in_(waiting.limit(MAX_EXPORTED)))
    count = len(session.scalars(taken.values(export=number).returning(MeterSwap.position)).all())
    if count:
        session.add(MeterSwapExport(utility=utility, number=number, at=now, swaps=count))
    return count


def list_swaps(work: Work, which: ColumnElement[bool]) -> MeterSwaps:
    lines = select(MeterSwap.line).where(MeterSwap.utility == work.actor.utility, which)
    return MeterSwaps(items=list(work.session.scalars(lines.order_by(*_IN_ORDER))))


def overview(session: Session, utility: str) -> MeterOverview:
    count = select(func.count())
    meters = count.select_from(Meter).filter_by(utility=utility, removed_on=None)
    unexported = count.select_from(MeterSwap).filter_by(utility=utility, export=None)
    exports = select(MeterSwapExport).filter_by(utility=utility).limit(MAX_LISTED)
    return MeterOverview(
        meters=session.scalar(meters) or 0,
        unexported=session.scalar(unexported) or 0,
        exports=[
            MeterExport(number=each.number, at=each.at, swaps=each.swaps)
            for each in session.scalars(exports.order_by(MeterSwapExport.number.desc()))
        ],
    )
