"""Queries for the meter register."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable

from sqlalchemy import ColumnElement, delete, func, select, text
from sqlalchemy.orm import Session

from services.cases.meters.model import Meter
from services.cases.meters.rules import MeterRow, place_of
from services.chassis.norway import Property

_PUT = text("""
INSERT INTO meter SELECT * FROM json_populate_recordset(NULL::meter, :rows)
ON CONFLICT (utility, key) DO UPDATE SET number = excluded.number, kommunenr = excluded.kommunenr,
    plot = excluded.plot, address = excluded.address, reading = excluded.reading,
    read_on = excluded.read_on, removed_on = excluded.removed_on
""")


def lock(session: Session, subject: str) -> None:
    """Serialise the changes of a utility's meters, or a firm's look-ups, until the commit."""
    session.execute(select(func.pg_advisory_xact_lock(func.hashtext(f"meters:{subject}"))))


def find(session: Session, utility: str, keys: Collection[str]) -> dict[str, MeterRow]:
    return {each.key: each for each in _rows(session, utility, Meter.key.in_(keys))}


def list_at(session: Session, utility: str, place: Property) -> list[MeterRow]:
    """Return the meters in use at an address."""
    at = place_of(place)
    near = Meter.plot == at["plot"]
    if at["address"]:
        near |= Meter.address == at["address"]
    return [x for x in _rows(session, utility, near) if x.is_at(**at) and not x.removed_on]


def put(session: Session, utility: str, meters: Iterable[MeterRow]) -> None:
    """Add or replace meters, whose keys must differ."""
    rows = [{"utility": utility, **each.model_dump(mode="json")} for each in meters]
    session.execute(_PUT, {"rows": json.dumps(rows)})


def remove(session: Session, utility: str, keys: Collection[str]) -> None:
    session.execute(delete(Meter).where(Meter.utility == utility, Meter.key.in_(keys)))


def _rows(session: Session, utility: str, which: ColumnElement[bool]) -> list[MeterRow]:
    found = session.execute(select(Meter.__table__).where(Meter.utility == utility, which))
    return [MeterRow.model_validate(each) for each in found]
