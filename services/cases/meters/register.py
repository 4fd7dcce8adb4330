"""Queries for the meter register. A meter is derived from its facts when it is read."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from sqlalchemy import (
    ARRAY,
    ColumnElement,
    Select,
    Text,
    any_,
    delete,
    func,
    insert,
    literal,
    literal_column,
    or_,
    select,
    text,
)
from sqlalchemy.orm import Session

from services.cases.meters.model import MeterFact, MeterFlag
from services.cases.meters.rules import Fact, Meter, derive
from services.chassis.norway.same_place import Place

_STORED = (*Fact._fields[:3], *Place._fields, *Fact._fields[4:])
_COLUMNS = [MeterFact.__table__.c[name] for name in _STORED]
_ADD = text("""
INSERT INTO meter_fact (utility, case_number, key, number, kind, kommunenr, plot, fnr, snr, address,
    reading, read_on, removed_on, recorded_on, street)
SELECT :utility, :case_number, f->>0, f->>1, f->>2, f#>>'{3,0}', f#>>'{3,1}', (f#>>'{3,2}')::int,
    (f#>>'{3,3}')::int, f#>>'{3,4}', (f->>4)::float, (f->>5)::date, (f->>6)::date, (f->>7)::date,
    f->>8
FROM jsonb_array_elements(:facts) WITH ORDINALITY AS facts (f, position) ORDER BY position
""")


def lock(session: Session, subject: str) -> None:
    """Serialise the changes of a utility's meters, or a firm's look-ups, until the commit."""
    session.execute(select(func.pg_advisory_xact_lock(func.hashtext(f"meters:{subject}"))))


def facts_of(session: Session, utility: str, keys: Collection[str]) -> dict[str, list[Fact]]:
    """Return the facts of each known meter, in the order of their recording."""
    return _facts(session, utility, is_among(MeterFact.key, keys))


def list_near(
    session: Session,
    utility: str,
    places: Sequence[Place],
    keys: Collection[str] = (),
    without_case: str | None = None,
) -> list[Meter]:
    """Return the meters that have been on these plots or streets, or have these keys.

    `without_case` is the number of a case whose facts are left out.
    """
    streets = {each.street.street_key for each in places}
    near = select(MeterFact.key).where(
        MeterFact.utility == utility,
        or_(
            (MeterFact.plot != literal_column("''"))
            & is_among(MeterFact.plot, [each.plot for each in places]),
            (MeterFact.plot == literal_column("''")) & is_among(MeterFact.street, streets),
            is_among(MeterFact.key, keys),
        ),
    )
    return list_meters(session, utility, near, without_case)


def at_place(meters: Iterable[Meter], place: Place) -> list[Meter]:
    """Return the meters in use at an imported place. A flat's own meter excludes the building's."""
    ever_there = [each for each in meters if each.place.may_be(place)]
    is_complete = any(each.is_imported for each in ever_there)
    there = [each for each in ever_there if is_complete and not each.removed_on]
    own = [x for x in there if x.place.street.flat and place.street.flat]
    return own or there


def list_meters(
    session: Session, utility: str, keys: Select[str], without_case: str | None = None
) -> list[Meter]:
    which = MeterFact.key == any_(func.array(keys.correlate(None).scalar_subquery()))
    if without_case:
        which &= MeterFact.case_number != without_case
    return [derive(facts) for facts in _facts(session, utility, which).values()]


def add(session: Session, utility: str, facts: Sequence[Fact], case_number: str = "") -> None:
    """Insert facts. The caller sets the flags, which `record` does for a few facts."""
    rows = json.dumps([(*each, each.place.street.street_key) for each in facts], default=str)
    session.execute(_ADD, {"utility": utility, "case_number": case_number, "facts": rows})


def record(session: Session, utility: str, facts: Sequence[Fact], case_number: str = "") -> None:
    add(session, utility, facts, case_number)
    _refresh(session, utility, [each.key for each in facts], is_undone=False)


def withdraw(session: Session, utility: str, keys: Collection[str], which: Any) -> bool:
    """Delete some facts of these meters, and return whether there were any."""
    facts = delete(MeterFact).filter_by(utility=utility).where(is_among(MeterFact.key, keys), which)
    cases = session.scalars(facts.returning(MeterFact.case_number)).all()
    _refresh(session, utility, keys, is_undone=any(cases))
    return bool(cases)


def _refresh(session: Session, utility: str, keys: Collection[str], *, is_undone: bool) -> None:
    """Bring the flags of these meters up to date with their facts.

    A meter that only a removal names is `unknown` if billing has others at its place, or if a job
    that named it `is_undone` just now.
    """
    meters = []
    for facts in facts_of(session, utility, keys).values():
        meter = derive(facts)
        if not meter.conflict and all(each.kind == "removed" for each in facts):
            near = list_near(session, utility, [meter.place])
            if is_undone or any(x.is_imported and x.place.may_be(meter.place) for x in near):
                meter = meter._replace(conflict="unknown")
        meters.append(meter)
    set_flags(session, utility, meters, also_clear=keys)


def set_flags(
    session: Session, utility: str, meters: Sequence[Meter], also_clear: Collection[str] = ()
) -> None:
    if keys := {*also_clear, *(each.key for each in meters)}:
        session.execute(
            delete(MeterFlag).filter_by(utility=utility).where(is_among(MeterFlag.key, keys))
        )
    flags = [
        {"key": x.key, "is_removed": bool(x.removed_on), "has_conflict": bool(x.conflict)}
        for x in meters
        if x.removed_on or x.conflict
    ]
    if flags:
        session.execute(insert(MeterFlag).values(utility=utility), flags)


def in_conflict(utility: str) -> Select[str]:
    """Select the keys of the meters that are listed for staff."""
    return select(MeterFlag.key).filter_by(utility=utility, has_conflict=True)


def _facts(session: Session, utility: str, which: ColumnElement[bool]) -> dict[str, list[Fact]]:
    rows = select(*_COLUMNS).where(MeterFact.utility == utility, which)
    facts = defaultdict[str, list[Fact]](list)
    for key, number, kind, *rest in session.execute(rows.order_by(MeterFact.key, MeterFact.id)):
        facts[key].append(Fact(key, number, kind, Place._make(rest[:5]), *rest[5:]))
    return facts


def is_among(column: Any, values: Collection[str]) -> ColumnElement[bool]:
    among: ColumnElement[bool] = column == any_(literal(list(values), ARRAY(Text)))
    return among
