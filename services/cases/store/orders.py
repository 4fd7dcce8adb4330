"""Queries for work orders."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import UTC, date, datetime
from functools import cache

from sqlalchemy import (
    ColumnElement,
    Select,
    and_,
    bindparam,
    func,
    literal_column,
    null,
    or_,
    select,
    update,
)
from sqlalchemy.orm import Session

from services.cases.contract.case_numbers import full_number
from services.cases.contract.operations.orders import ListOrders
from services.cases.contract.order_errors import OrderNotFound
from services.cases.contract.types.enums import OrderKind
from services.cases.domain.deadlines import local_day
from services.cases.domain.order_moves import CONFIRMED, HOLDS_A_CREW, OPEN
from services.cases.domain.order_times import Booking, Interval
from services.cases.model import Case, KnownFirm, WorkOrder
from services.cases.model.orders import ON_SITE, KnownOutage
from services.cases.store.access import side_of, visible
from services.cases.store.words import has_phone
from services.chassis.db import cursors, moving_lists
from services.chassis.db.cursors import paginate
from services.chassis.db.planned import PLANNED, run_planned, sql_of
from services.chassis.db.work import Work, once_per_read
from services.chassis.messages import Actor
from services.chassis.norway import end_of_day, searched_phone, start_of_day

MAX_CALENDAR_ORDERS = 2000
"""Maximum orders in a calendar; ten crews handle about 600 a month."""
UNPLANNED_AT = datetime.min.replace(tzinfo=UTC)
"""Cursor position of unscheduled orders, which sort before all others."""


def _visible(actor: Actor) -> ColumnElement[bool]:
    """Match visible orders: all of the utility's for staff, those of visible cases for a firm."""
    own = WorkOrder.utility == actor.utility
    if side_of(actor) != "firm":
        return own if side_of(actor) == "staff" else WorkOrder.id.is_(None)
    return and_(own, WorkOrder.case_id.in_(select(Case.id).where(visible(actor))))


def select_due(work: Work) -> Select[str, str, OrderKind, str, datetime | None]:
    """Select the confirmed orders that are unscheduled, or planned for today or earlier."""
    order, midnight = WorkOrder, end_of_day(local_day(work.now))
    return (
        select(order.id, order.number, order.kind, order.place, order.starts_at)
        .where(_visible(work.actor), order.status.in_((*CONFIRMED, "started")))
        .where(or_(order.starts_at.is_(None), order.starts_at < midnight))
        .order_by(order.starts_at.nulls_first(), order.id)
    )


def select_unanswered(work: Work) -> Select[str]:
    """Select the orders that wait for the zone. A shut-off and its turn-on count as one."""
    key = func.coalesce(WorkOrder.outage_ids[0].astext, WorkOrder.id)
    return select(key).where(_visible(work.actor), WorkOrder.status == "sent").distinct()


def select_left_off(work: Work) -> Select[str]:
    return select(WorkOrder.id).where(_visible(work.actor), WorkOrder.water == "left_off")


def get(work: Work, order_id: str) -> WorkOrder:
    """Return an order that the actor may see. Raises OrderNotFound."""
    order = work.session.scalar(
        select(WorkOrder).where(WorkOrder.id == order_id, _visible(work.actor))
    )
    if order is None:
        raise OrderNotFound
    return order


@once_per_read
def list_of_case(session: Session, case_id: str) -> Sequence[WorkOrder]:
    """Return a case's orders by start time, unscheduled orders last."""
    return session.scalars(
        select(WorkOrder)
        .where(WorkOrder.case_id == case_id)
        .order_by(WorkOrder.starts_at.nulls_last(), WorkOrder.id)
    ).all()


def list_bookings(
    session: Session, utility: str, zone: str, during: Interval, besides: str = ""
) -> list[Booking]:
    """Return the zone's crew bookings that overlap `during`, except for the order `besides`."""
    rows = session.execute(
        select(WorkOrder.crew, WorkOrder.starts_at, WorkOrder.ends_at).where(
            WorkOrder.utility == utility,
            WorkOrder.zone == zone,
            WorkOrder.status.in_(HOLDS_A_CREW),
            WorkOrder.starts_at < during.ends_at,
            WorkOrder.ends_at > during.starts_at,
            WorkOrder.crew != "",
            WorkOrder.id != besides,
        )
    )
    return [Booking(crew, starts, ends) for crew, starts, ends in rows if starts and ends]


def list_between(work: Work, first: date, last: date, zone: str = "") -> Sequence[WorkOrder]:
    """Return the visible orders scheduled from `first` to `last`, including cancelled orders."""
    return work.session.scalars(
        select(WorkOrder)
        .where(
            _visible(work.actor),
            WorkOrder.starts_at >= start_of_day(first),
            WorkOrder.starts_at < end_of_day(last),
            *([WorkOrder.zone == zone] if zone else []),
        )
        .order_by(WorkOrder.starts_at, WorkOrder.id)
        .limit(MAX_CALENDAR_ORDERS)
        .execution_options(**PLANNED)
    ).all()


def reassign_to_applicant(
    session: Session, case: Case, firm_id: str, *, former_pays: bool = True
) -> list[str]:
    """Give the applicant the open orders of a firm that has left, and return their numbers."""
    merged = select(KnownFirm.firm_id).filter_by(utility=case.utility, merged_into=firm_id)
    payer = func.coalesce(WorkOrder.placed_by, WorkOrder.firm) if former_pays else null()
    moved = session.scalars(
        update(WorkOrder)
        .where(
            WorkOrder.case_id == case.id,
            or_(WorkOrder.firm_id == firm_id, WorkOrder.firm_id.in_(merged)),
            WorkOrder.status.in_(OPEN),
        )
        .values(
            firm_id=case.firm.firm_id,
            firm=case.firm,
            contact=case.contact,
            placed_by=payer,
        )
        .returning(WorkOrder.number)
    )
    return sorted(moved)


def move_to_zone(session: Session, case_id: str, zone: str) -> None:
    """Move a case's open orders to another zone and clear their crews.

    Needed when the duty centre dispatched a crew before the right zone was known.
    """
    session.execute(
        update(WorkOrder)
        .where(WorkOrder.case_id == case_id, WorkOrder.zone != zone, WorkOrder.status.in_(OPEN))
        .values(zone=zone, crew="")
    )


def list_cases_left_off(work: Work) -> Sequence[str]:
    """Return the ids of the cases in which the actor's firm must order a time for the turn-on."""
    values = {"utility": work.actor.utility, "firm_id": work.actor.firm_id}
    return [case_id for (case_id,) in run_planned(work.session, _left_off(), values)]


@cache
def _left_off() -> str:
    firm_id = bindparam("firm_id", type_=WorkOrder.firm_id.type)
    found = select(WorkOrder.case_id).where(
        WorkOrder.utility == bindparam("utility"),
        or_(WorkOrder.firm_id == firm_id, WorkOrder.applicant_id == firm_id),
        WorkOrder.water == "left_off",
    )
    return sql_of(found.distinct())


def list_off(work: Work, firm_id: str) -> Sequence[WorkOrder]:
    """Return the shut-offs of a firm whose water is off, the latest first."""
    found = select(WorkOrder).where(
        _visible(work.actor), WorkOrder.firm_id == firm_id, WorkOrder.water.is_not(None)
    )
    return work.session.scalars(found.order_by(WorkOrder.created_at.desc())).all()


def page(work: Work, wanted: ListOrders) -> tuple[Sequence[WorkOrder], str | None]:
    """Return a page of orders by start time, and the next cursor.

    Unscheduled orders come first, regardless of the date filter.
    """
    conditions = [_visible(work.actor)]
    if wanted.status:
        conditions.append(WorkOrder.status.in_(wanted.status))
    if wanted.zone:
        conditions.append(WorkOrder.zone == wanted.zone)
    if wanted.case_id:
        conditions.append(WorkOrder.case_id == wanted.case_id)
    unplanned: list[ColumnElement[bool]] = [WorkOrder.starts_at.is_(None)]
    if wanted.water_off:
        conditions.append(WorkOrder.water == "left_off")
    elif not wanted.case_id:
        unplanned.append(WorkOrder.status.in_(OPEN))
    timed: list[ColumnElement[bool]] = [WorkOrder.starts_at.is_not(None)]
    if wanted.from_:
        timed.append(WorkOrder.starts_at >= start_of_day(wanted.from_))
    if wanted.to:
        timed.append(WorkOrder.starts_at < end_of_day(wanted.to))
    listed = select(WorkOrder).where(*conditions, or_(and_(*unplanned), and_(*timed)))
    rows, cursor = moving_lists.in_two_passes(
        work.session,
        wanted,
        lambda after: _in_order(work, wanted, listed, after),
        lambda: listed.where(moving_lists.written(WorkOrder)),
        ids=[WorkOrder.id],
        limit=wanted.limit,
    )
    return [order for (order,) in rows], cursor


def _in_order(
    work: Work, wanted: ListOrders, listed: Select[WorkOrder], cursor: str
) -> moving_lists.Page:
    at, key = cursors.read_time(cursor) or (UNPLANNED_AT, "")
    if at == UNPLANNED_AT:
        listed = listed.where(or_(WorkOrder.starts_at.is_not(None), WorkOrder.id > key))
    else:
        later = WorkOrder.starts_at < at if wanted.latest_first else WorkOrder.starts_at > at
        listed = listed.where(or_(later, and_(WorkOrder.starts_at == at, WorkOrder.id > key)))
    by_time = WorkOrder.starts_at.desc() if wanted.latest_first else WorkOrder.starts_at.asc()
    ordered = listed.order_by(by_time.nulls_first(), WorkOrder.id).limit(wanted.limit + 1)
    rows = [(order,) for order in work.session.scalars(ordered)]
    return paginate(
        rows,
        wanted.limit,
        lambda last: cursors.write(last[0].starts_at or UNPLANNED_AT, last[0].id),
    )


def search(work: Work, q: str, case_ids: Collection[str], limit: int) -> list[WorkOrder]:
    """Return the newest orders with this number, place or site contact, or on these cases.

    An order whose site contact is shielded is not found by that phone number.
    """
    if number := full_number(q, "B"):
        found = [WorkOrder.number == number]
    else:
        found = [WorkOrder.case_id.in_(case_ids)]
        if phone := searched_phone(q):
            found.append(has_phone(literal_column(ON_SITE), phone))
        else:
            found.append(func.pieces_of(WorkOrder.place).bool_op("@@")(func.beginnings(q)))
    rows = work.session.scalars(
        select(WorkOrder)
        .where(_visible(work.actor), or_(*found))
        .order_by(WorkOrder.created_at.desc(), WorkOrder.id)
        .limit(limit)
    )
    if not searched_phone(q):
        return list(rows)
    return [x for x in rows if not (x.withheld and x.withheld.hides_text(x.details.on_site))]


def is_off_at_incident(session: Session, utility: str, reference: str) -> bool:
    """Return whether the latest fact about one of the incident's outages is that it is off."""
    off = select(KnownOutage.outage_id).filter_by(utility=utility, incident=reference, fact="off")
    return bool(reference and session.scalar(off.limit(1)))
