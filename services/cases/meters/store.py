"""Queries for look-ups, checked readings and exports. Writers hold the lock of `register`."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, CompoundSelect, delete, func, select, tuple_, update
from sqlalchemy.orm import Session

from services.cases.contract.types.meters import (
    MeterExport,
    MeterOverview,
    MeterSwaps,
    WaitingMeterJob,
    WaitingMeterJobs,
)
from services.cases.meters import register
from services.cases.meters.model import (
    MeterFact,
    MeterFlag,
    MeterJob,
    MeterLookup,
    MeterReadingCheck,
    MeterSwap,
    MeterSwapExport,
)
from services.cases.model import Case
from services.chassis.db import restores
from services.chassis.db.transaction import begin
from services.chassis.db.work import Work

MAX_EXPORTED, MAX_LISTED, MAX_WAITING = 5000, 50, 500
MAX_CHECKS = 3
"""Different readings that a firm can compare with one stored reading. Bisection needs some 17."""
_KEY = MeterSwap.case_id, MeterSwap.position
_IN_ORDER = MeterSwap.sequence.nulls_first(), *_KEY


def list_lookups(work: Work, since: datetime) -> Sequence[str]:
    """Return the places that the actor's firm has looked up recently, and delete older ones."""
    own = MeterLookup.utility == work.actor.utility, MeterLookup.firm_id == work.actor.firm_id
    work.session.execute(delete(MeterLookup).where(*own, MeterLookup.at <= since))
    return work.session.scalars(select(MeterLookup.place).where(*own)).all()


def may_compare(work: Work, key: str, stored: float, reading: float) -> bool:
    """Count a firm's comparison with a stored reading, and return whether it is within the limit.

    The count has its own transaction, because a check is a query and a refusal rolls back.
    """
    actor = work.actor
    meter = {"utility": actor.utility, "firm_id": actor.firm_id, "key": key, "stored": stored}
    tried = select(MeterReadingCheck.reading).filter_by(**meter)
    if reading in work.session.scalars(tried).all():
        return True
    with begin(actor, trace=work.trace) as own:
        register.lock(own.session, f"checks:{actor.firm_id}")
        readings = {reading, *own.session.scalars(tried)}
        if len(readings) <= MAX_CHECKS:
            own.session.merge(MeterReadingCheck(**meter, reading=reading))
    return len(readings) <= MAX_CHECKS


def list_waiting(session: Session, utility: str) -> WaitingMeterJobs:
    rows = session.execute(
        select(MeterJob, Case.number, Case.place)
        .join(Case, Case.id == MeterJob.case_id)
        .where(MeterJob.utility == utility, MeterJob.is_waiting)
        .order_by(Case.number)
        .limit(MAX_WAITING)
    )
    items = [
        WaitingMeterJob(
            case_id=job.case_id,
            number=number,
            place=place,
            missing=job.missing,
            repeats=job.repeats,
            has_line=job.is_billed,
        )
        for job, number, place in rows
    ]
    return WaitingMeterJobs(items=items)


def select_to_check(utility: str) -> CompoundSelect[str]:
    jobs = select(MeterJob.case_id).where(MeterJob.utility == utility, MeterJob.is_waiting)
    return jobs.union_all(register.in_conflict(utility))


def series(utility: str) -> str:
    return f"meter_export:{utility}"


def last_export(session: Session, utility: str) -> int:
    last = session.scalar(select(func.max(MeterSwapExport.number)).filter_by(utility=utility))
    return max(last or 0, restores.floor(session, series(utility)))


def add_export(session: Session, utility: str, now: datetime) -> int:
    """Give the unexported swaps the next number, and return their count."""
    number = last_export(session, utility) + 1
    waiting = select(*_KEY).filter_by(utility=utility, export=None).order_by(*_IN_ORDER)
    taken = update(MeterSwap).where(tuple_(*_KEY).in_(waiting.limit(MAX_EXPORTED)))
    count = len(session.scalars(taken.values(export=number).returning(MeterSwap.position)).all())
    if count:
        session.add(MeterSwapExport(utility=utility, number=number, at=now, swaps=count))
    return count


def list_swaps(work: Work, which: ColumnElement[bool]) -> MeterSwaps:
    lines = select(MeterSwap.line).where(MeterSwap.utility == work.actor.utility, which)
    return MeterSwaps(items=list(work.session.scalars(lines.order_by(*_IN_ORDER))))


def overview(session: Session, utility: str) -> MeterOverview:
    count = select(func.count())
    known = count.select_from(
        select(MeterFact.key).filter_by(utility=utility).distinct().subquery()
    )
    removed = count.select_from(MeterFlag).filter_by(utility=utility, is_removed=True)
    unexported = count.select_from(MeterSwap).filter_by(utility=utility, export=None)
    exports = select(MeterSwapExport).filter_by(utility=utility).limit(MAX_LISTED)
    return MeterOverview(
        meters=session.scalar(select(known.scalar_subquery() - removed.scalar_subquery())) or 0,
        unexported=session.scalar(unexported) or 0,
        exports=[
            MeterExport(number=each.number, at=each.at, swaps=each.swaps)
            for each in session.scalars(exports.order_by(MeterSwapExport.number.desc()))
        ],
    )
