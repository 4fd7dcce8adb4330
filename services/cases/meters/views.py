"""The register as staff read it: search, a property's meters and a meter's history."""

from __future__ import annotations

from collections.abc import Iterable

from sqlalchemy import false, or_, select
from sqlalchemy.orm import Session

from services.cases.contract.errors import MeterNotFound
from services.cases.contract.operations.meters import MAX_PAGE, ListMeters, ListPropertyMeters
from services.cases.contract.types.meters import (
    MeterFactView,
    MeterHistory,
    MeterPage,
    MeterPlace,
    MeterView,
    meter_key,
)
from services.cases.meters import register
from services.cases.meters.model import MeterFact
from services.cases.meters.rules import Meter, derive
from services.cases.model import Case
from services.chassis.norway.places import CadastralNumber, StreetAddress, parse, parse_street
from services.chassis.norway.same_place import Place


def search(session: Session, utility: str, wanted: ListMeters) -> MeterPage:
    """Return a page of meters. A search for one house is not paged."""
    typed, part = parse(wanted.q), meter_key(wanted.q)
    padded = "0" * (len(wanted.q.strip()) - len(wanted.q.strip().lstrip("0"))) + part
    keys = select(MeterFact.key).where(MeterFact.utility == utility, MeterFact.key > wanted.cursor)
    if isinstance(typed, CadastralNumber):
        by_plot = MeterFact.plot == f"{typed.gnr}/{typed.bnr}"
        by_number = (MeterFact.key == part) & (MeterFact.number == wanted.q.strip())
        keys = keys.where(or_(by_plot, by_number))
    elif wanted.q.strip():
        typed = typed or parse_street(wanted.q)
        by_flat = MeterFact.address.icontains(typed.flat) if typed.flat else false()
        by_place = MeterFact.street.contains(typed.street_key) if typed.street else by_flat
        by_number = MeterFact.key.startswith(part) | MeterFact.key.contains(padded)
        keys = keys.where(or_(by_place, by_number if part else false()))
    if wanted.conflicts:
        keys = keys.where(MeterFact.key.in_(register.in_conflict(utility)))
    is_house = isinstance(typed, StreetAddress) and bool(typed.houses)
    limit = MAX_PAGE if is_house else wanted.limit
    found = register.list_meters(
        session, utility, keys.distinct().order_by(MeterFact.key).limit(limit)
    )
    hits = [x for x in found if (part and part in x.key) or is_match(typed, x.place)]
    items = _views(session, utility, hits) if hits else []
    return MeterPage(items=items, next=found[-1].key if len(found) == limit else None)


def is_match(typed: CadastralNumber | StreetAddress | None, place: Place) -> bool:
    """Return whether a place is at a typed address, street or cadastral number."""
    if isinstance(typed, CadastralNumber):
        is_part = typed.fnr in (0, place.fnr) and typed.snr in (0, place.snr)
        return place.plot == f"{typed.gnr}/{typed.bnr}" and is_part
    if typed is None:
        return True
    address = place.street
    numbers = {house.rstrip("abcdefghijklmnopqrstuvwxyz") for house in address.houses}
    is_house = not typed.houses or bool(typed.houses & (address.houses | numbers))
    return typed.street_key in address.street_key and is_house and not typed.is_other_flat(address)


def on_property(session: Session, utility: str, wanted: ListPropertyMeters) -> MeterPage:
    plot = Place(wanted.kommunenr, f"{wanted.gnr}/{wanted.bnr}", 0, 0, "")
    houses = [plot._replace(address=each.partition(",")[0]) for each in wanted.addresses]
    there = (
        each
        for each in register.list_near(session, utility, [plot, *houses])
        if not each.removed_on
        if any(map(each.place.may_be, houses)) or each.place._replace(fnr=0).may_be(plot)
    )
    return MeterPage(items=_views(session, utility, there))


def history(session: Session, utility: str, number: str) -> MeterHistory:
    """Raises MeterNotFound."""
    key = meter_key(number)
    facts = register.facts_of(session, utility, [key]).get(key)
    if not facts:
        raise MeterNotFound
    of_case = (Case.utility == utility) & (Case.number == MeterFact.case_number)
    rows = (
        select(*MeterFact.__table__.c, Case.id.label("case_id"))
        .outerjoin(Case, of_case)
        .where(MeterFact.utility == utility, MeterFact.key == key)
        .order_by(MeterFact.id.desc())
    )
    listed = [
        MeterFactView(
            fact_id=row["id"],
            place=MeterPlace(**{name: row[name] for name in Place._fields}),
            **{name: row[name] for name in MeterFactView.model_fields.keys() & row.keys()},
        )
        for row in session.execute(rows).mappings()
    ]
    return MeterHistory(meter=_views(session, utility, [derive(facts)])[0], facts=listed)


def _views(session: Session, utility: str, meters: Iterable[Meter]) -> list[MeterView]:
    """Only the flag has the conflict `unknown`, which depends on the other meters at the place."""
    listed = set(session.scalars(register.in_conflict(utility)))
    return [
        MeterView(
            **{x: getattr(each, x) for x in ("key", "number", "reading", "read_on", "removed_on")},
            place=MeterPlace(**each.place._asdict()),
            has_conflict=each.key in listed,
            conflict=(each.conflict or "unknown") if each.key in listed else None,
        )
        for each in meters
    ]
