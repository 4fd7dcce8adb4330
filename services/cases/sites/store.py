"""Queries for the cases whose extent, all properties and drawings, is near a position."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from sqlalchemy import ColumnElement, Row, and_, func, literal_column, or_, select

from services.cases.contract.types.map import Corner
from services.cases.model import Case, DeliveredItem, WorkOrder
from services.cases.model.case_indexes import EXTENT, UNFINISHED
from services.cases.sites.rules import RADIUS, SURVEY_AGE, SURVEY_ITEM
from services.cases.store.access import visible
from services.chassis.db.work import Work
from services.chassis.geometry import in_degrees

MAX_SURVEYS = 10


def _near(work: Work, at: Corner) -> ColumnElement[bool]:
    east, north = in_degrees(RADIUS, at.lat)
    corners = func.point(at.lon - east, at.lat - north), func.point(at.lon + east, at.lat + north)
    return and_(visible(work.actor), literal_column(EXTENT).bool_op("&&")(func.box(*corners)))


def list_active(work: Work, at: Corner) -> Sequence[Case]:
    """Return the unfinished cases near a position that are approved, started or have an order."""
    has_order = select(WorkOrder.id).where(WorkOrder.case_id == Case.id).exists()
    is_active = or_(
        Case.status.in_(("approved", "approved_with_conditions")),
        Case.started_at.is_not(None),
        has_order,
    )
    return work.session.scalars(select(Case).where(_near(work, at), UNFINISHED, is_active)).all()


def list_with_shut_off(work: Work, at: Corner) -> Sequence[Case]:
    """Return the cases near a position, ended ones too, whose water is off."""
    shut_off = select(WorkOrder.case_id).where(
        WorkOrder.utility == work.actor.utility, WorkOrder.water.is_not(None)
    )
    found = select(Case).where(Case.id.in_(shut_off), Case.number.is_not(None), _near(work, at))
    return work.session.scalars(found).all()


def orders_by_case(work: Work, cases: Sequence[Case]) -> dict[str, list[WorkOrder]]:
    """Return the orders of each case, latest first."""
    found = defaultdict(list)
    of_cases = select(WorkOrder).where(WorkOrder.case_id.in_([case.id for case in cases]))
    for order in work.session.scalars(of_cases.order_by(WorkOrder.created_at.desc())):
        found[order.case_id].append(order)
    return found


def list_surveyed(work: Work, at: Corner) -> Sequence[Row[Case, DeliveredItem]]:
    """Return the recent surveys near a position, at most those of the nearest cases."""
    since = work.now - SURVEY_AGE
    is_recent = or_(UNFINISHED, Case.completed_on >= since.date())
    near = select(Case.id).where(_near(work, at), is_recent).correlate(None)
    return work.session.execute(
        select(Case, DeliveredItem)
        .join(DeliveredItem, DeliveredItem.case_id == Case.id)
        .where(
            Case.id.in_(near),
            DeliveredItem.item == SURVEY_ITEM,
            DeliveredItem.status.in_(("delivered", "approved")),
            DeliveredItem.delivered_at >= since,
        )
        .order_by(func.point(at.lon, at.lat).op("<->")(literal_column(EXTENT)))
        .limit(MAX_SURVEYS)
    ).all()
