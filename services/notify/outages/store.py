"""Queries for outages and their state."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.chassis.ids import new_id
from services.notify.contract.types.public_notices import OutageKind
from services.notify.outages.model import Outage, OutageFact
from services.notify.outages.rules import Fact, State, replay


def lock(session: Session, utility: str) -> None:
    """Serialise a utility's changes of outages. Take it before locking an incident or a notice."""
    key = func.hashtextextended(f"public-notices:{utility}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))


def add(session: Session, utility: str, kind: OutageKind = "closure", **own: object) -> Outage:
    outage = Outage(**{"id": new_id(), **own}, utility=utility, kind=kind)
    session.add(outage)
    session.flush()
    return outage


def of_order(session: Session, utility: str, order_id: str | None) -> Outage | None:
    is_own = (Outage.order_id == order_id) | (Outage.id == order_id)  # 0.5 sets only the id
    found = select(Outage).where(Outage.utility == utility, is_own)
    return session.scalar(found) if order_id else None


def by_ids(session: Session, ids: Collection[str]) -> Sequence[Outage]:
    found = select(Outage).where(Outage.id.in_(ids)).order_by(Outage.id)
    return session.scalars(found).all() if ids else []


def tracked_off(session: Session, utility: str | None = None) -> Sequence[Outage]:
    """Return the outages of orders and incidents that are off; by default of all utilities."""
    found = select(Outage).where(Outage.phase == "off", Outage.is_tracked).order_by(Outage.id)
    return session.scalars(found.filter_by(utility=utility) if utility else found).all()


def facts_of(session: Session, outage_ids: Collection[str]) -> defaultdict[str, list[Fact]]:
    """Return the facts of each outage, in the order in which they happened."""
    columns = (getattr(OutageFact, name) for name in Fact._fields)
    found = select(OutageFact.outage_id, *columns).where(OutageFact.outage_id.in_(outage_ids))
    facts = defaultdict(list)
    for outage_id, *fact in session.execute(found.order_by(OutageFact.at, OutageFact.id)):
        facts[outage_id].append(Fact._make(fact))
    return facts


def state_of(session: Session, outage_id: str | None) -> State:
    return replay(facts_of(session, [outage_id])[outage_id] if outage_id else ())
