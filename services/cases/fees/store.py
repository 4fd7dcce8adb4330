"""Queries for the price list and the invoice basis."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, delete, func, select, tuple_, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session, aliased

from services.cases.fees.model import FeeLine, Price
from services.cases.model import Case, WorkOrder
from services.chassis.messages import Actor


def list_prices(session: Session, utility: str) -> Sequence[Price]:
    """Return all the utility's prices, latest first."""
    query = select(Price).filter_by(utility=utility).order_by(Price.applies_at.desc())
    return session.scalars(query).all()


def put_price(session: Session, **columns: Any) -> None:
    """Add a price, replacing any for the same item, municipality and time."""
    new = insert(Price).values(columns)
    key = ["utility", "item", "kommunenr", "applies_at"]
    session.execute(new.on_conflict_do_update(index_elements=key, set_=columns))


def remove_planned(session: Session, utility: str, price_id: str, now: datetime) -> Price | None:
    """Delete and return a price that does not apply yet, if there is one with this id."""
    planned = Price.id == price_id, Price.utility == utility, Price.applies_at > now
    return session.scalar(delete(Price).where(*planned).returning(Price))


def find_charge(session: Session, utility: str, line_id: str) -> FeeLine | None:
    """Return one of the utility's charges; a credit is not a charge."""
    return session.scalar(select(FeeLine).filter_by(id=line_id, utility=utility, credits=None))


def get_credit(session: Session, line_id: str) -> FeeLine:
    """Return the credit of a charge that has one."""
    return session.scalars(select(FeeLine).filter_by(credits=line_id)).one()


def set_payer(session: Session, case: Case, order_number: str) -> None:
    """Let the applicant pay for an order, also if it is reopened and completed again."""
    order = update(WorkOrder).filter_by(case_id=case.id, number=order_number)
    session.execute(order.values(placed_by=case.firm))


def in_period(actor: Actor, start: datetime, end: datetime) -> ColumnElement[bool]:
    """Match the lines from `start` until just before `end`: the utility's, or a firm's own."""
    period = (FeeLine.utility == actor.utility) & (FeeLine.at >= start) & (FeeLine.at < end)
    if actor.audience == "contractor":
        return period & (FeeLine.firm_orgnr == actor.firm_orgnr) & (FeeLine.firm_orgnr != "")
    return period


def page_lines(
    session: Session, period: ColumnElement[bool], after: tuple[datetime, str] | None, limit: int
) -> list[tuple[FeeLine, str | None]]:
    """Return lines, oldest first, each with the id of its credit."""
    credit = aliased(FeeLine)
    query = select(FeeLine, credit.id).outerjoin(credit, credit.credits == FeeLine.id).where(period)
    if after:
        query = query.where(tuple_(FeeLine.at, FeeLine.id) > after)
    rows = session.execute(query.order_by(FeeLine.at, FeeLine.id).limit(limit))
    return [(line, credit_id) for line, credit_id in rows]


def count_amounts(session: Session, period: ColumnElement[bool]) -> list[tuple[int, int, int]]:
    """Return each distinct amount and VAT rate in a period, with its number of lines."""
    same = FeeLine.amount_ore, FeeLine.vat_percent
    rows = session.execute(select(*same, func.count()).where(period).group_by(*same))
    return [(amount, vat, lines) for amount, vat, lines in rows]
