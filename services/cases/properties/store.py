"""Queries for the cases on a property, and for their orders, deliveries and obligations."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import cache
from typing import Any, NamedTuple

from sqlalchemy import Row, Select, bindparam, case, func, select
from sqlalchemy.orm import Session, load_only

from services.cases.catalogue.warnings import NEW_METER, OLD_METER
from services.cases.meters.reports import WORK_NOT_DONE
from services.cases.model import Case, DeliveredItem, Duty, WorkOrder
from services.cases.model.case import answer
from services.cases.search.store.same_property import ON_PLOTS, plot_parameters
from services.cases.store.access import Side, parameters, side_of, visible_to
from services.chassis.db.work import Work

MAX_CASES = 500
METER_FIELDS = (OLD_METER, NEW_METER, "meter_number")
"""The roles that name a meter, in the order in which the work on them is done."""
_COLUMNS = (
    *(Case.number, Case.type, Case.type_version, Case.type_title, Case.title, Case.case_class),
    *(Case.status, Case.waiting_on, Case.form, Case.withheld, Case.decision, Case.stage),
    *(Case.firm_id, Case.firm_name, Case.firm_orgnr, Case.current_firm, Case.addressee),
    *(Case.created_at, Case.submitted_at, Case.started_at, Case.completed_on, Case.meaning),
)


class FoundCase(NamedTuple):
    """A case with only the columns that a property's history needs."""

    row: Case
    meter_keys: dict[str, str | None]
    """The normalised meter number in each of `METER_FIELDS`; none if the work was not done."""


def list_cases(work: Work, plot: str) -> tuple[list[FoundCase], int]:
    """Return the newest visible cases on a `Property.plot`, and how many there are in all."""
    requested = {**parameters(work.actor), **plot_parameters([plot]), "limit": MAX_CASES}
    rows = work.session.execute(_newest(side_of(work.actor)), requested).all()
    found = [FoundCase(row[0], dict(zip(METER_FIELDS, row[2:], strict=True))) for row in rows]
    return found, rows[0].total if rows else 0


@cache
def _newest(side: Side) -> Select[*tuple[Any, ...]]:
    # `IS TRUE` keeps the plan on the full-text index, and off the firm's or utility's indexes.
    matches = (
        select(Case.id, Case.sent_order)
        .where(ON_PLOTS, visible_to(side).is_(True))
        .cte()
        .prefix_with("MATERIALIZED")
    )
    newest = (
        select(matches, func.count().over().label("total"))
        .order_by(matches.c.sent_order.desc(), matches.c.id.desc())
        .limit(bindparam("limit"))
        .subquery()
    )
    keys = (case((~WORK_NOT_DONE, func.meter_key(answer(role)))) for role in METER_FIELDS)
    return (
        select(Case, newest.c.total, *keys)
        .join(newest, newest.c.id == Case.id)
        .options(load_only(*_COLUMNS, raiseload=True))
        .order_by(newest.c.sent_order.desc(), newest.c.id.desc())
    )


def list_orders(session: Session, case_ids: Collection[str]) -> Sequence[Row[*tuple[Any, ...]]]:
    """Return the cases' orders, latest first."""
    order = WorkOrder
    columns = (order.id, order.number, order.case_id, order.kind, order.status)
    return session.execute(
        select(*columns, order.created_at, order.starts_at)
        .where(order.case_id.in_(case_ids))
        .order_by(func.coalesce(order.starts_at, order.created_at).desc(), order.id)
    ).all()


def list_deliveries(
    session: Session, case_ids: Collection[str], items: Collection[str]
) -> Sequence[DeliveredItem]:
    """Return the cases' deliveries of the given documentation items, latest first."""
    return session.scalars(
        select(DeliveredItem)
        .where(DeliveredItem.case_id.in_(case_ids), DeliveredItem.item.in_(items))
        .order_by(DeliveredItem.delivered_at.desc(), DeliveredItem.case_id)
    ).all()


def list_duties(session: Session, case_ids: Collection[str]) -> Sequence[Duty]:
    """Return the cases' permit obligations, latest due first."""
    duties = select(Duty).where(Duty.case_id.in_(case_ids)).order_by(Duty.due_at.desc(), Duty.id)
    return session.scalars(duties).all()
