"""Queries for zones, which decide where a case is routed and who handles it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from sqlalchemy import bindparam, delete, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.cases.contract.operations.handling import ConfigureZone
from services.cases.contract.operations.zones import SetZone, SetZoneContact
from services.cases.contract.types.parties import PersonRef
from services.cases.contract.types.zones import ZoneRange, ZoneSetup
from services.cases.contract.zone_errors import ZoneRangeTaken
from services.cases.domain.zones import FALLBACK, zone_of
from services.cases.model import KnownPerson, Zone, ZoneArea, ZonePolygon
from services.chassis.db.planned import PLANNED, run_planned
from services.chassis.norway import Property

_AREAS = """
SELECT zone, kommunenr, gnr_from, gnr_to, bnr_from, bnr_to FROM zone_area
WHERE utility = %(utility)s AND kommunenr = ANY(%(kommunenr)s)
"""
_ONE = (
    select(Zone)
    .where(Zone.utility == bindparam("utility"), Zone.code == bindparam("code"))
    .execution_options(**PLANNED)
)
RANGE = ["utility", "kommunenr", "gnr_from", "gnr_to", "bnr_from", "bnr_to"]


class _Area(NamedTuple):
    zone: str
    kommunenr: str
    gnr_from: int
    gnr_to: int
    bnr_from: int
    bnr_to: int


def find(session: Session, utility: str, code: str | None) -> Zone | None:
    """Return the zone, or None if `code` is empty or the zone is not configured."""
    return session.scalar(_ONE, {"utility": utility, "code": code}) if code else None


def lock(session: Session, utility: str, code: str) -> bool:
    """Lock a zone until the transaction ends; return False if it does not exist."""
    found = select(Zone.code).where(Zone.utility == utility, Zone.code == code)
    return session.scalar(found.with_for_update()) is not None


def route(session: Session, utility: str, properties: Iterable[Property]) -> str:
    """Return the code of the zone that covers the properties, or the manual routing queue."""
    places = list(properties)
    there = {"utility": utility, "kommunenr": [place.kommunenr for place in places]}
    areas = [_Area(*row) for row in run_planned(session, _AREAS, there)]
    mapped = any(place.lat is not None for place in places)
    outlines = session.scalars(select(ZonePolygon).filter_by(utility=utility)) if mapped else ()
    return zone_of(places, areas, outlines)


def list_municipalities(session: Session, utility: str) -> list[str]:
    """Return the numbers of the municipalities in which the utility's zones have a range."""
    return sorted(session.scalars(select(ZoneArea.kommunenr).filter_by(utility=utility).distinct()))


def list_unserved(session: Session, utility: str, properties: Iterable[Property]) -> list[Property]:
    """Return the properties that are in another municipality and outside every zone's outline.

    The result is empty until the utility has configured zones.
    """
    served = list_municipalities(session, utility)
    foreign = [place for place in properties if served and place.kommunenr not in served]
    return [place for place in foreign if route(session, utility, [place]) == FALLBACK]


def add_range(session: Session, wanted: ConfigureZone) -> None:
    """Set a zone's contact details and add a cadastral range to it. Idempotent."""
    contact = {"name": wanted.name, "email": wanted.email, "phone": wanted.phone}
    _upsert(session, wanted.utility, wanted.code, contact)
    session.execute(
        insert(ZoneArea)
        .values(
            utility=wanted.utility,
            zone=wanted.code,
            kommunenr=wanted.kommunenr,
            gnr_from=wanted.gnr_from,
            gnr_to=wanted.gnr_to,
            bnr_from=wanted.bnr_from,
            bnr_to=wanted.bnr_to,
        )
        .on_conflict_do_update(index_elements=RANGE, set_={"zone": wanted.code})
    )


def replace(session: Session, utility: str, wanted: SetZone) -> None:
    """Create or replace a zone with exactly the given areas. Raises ZoneRangeTaken."""
    contact = {
        "name": wanted.name,
        "email": wanted.email,
        "phone": wanted.phone,
        "default_caseworker_id": wanted.default_caseworker or None,
    }
    _upsert(session, utility, wanted.code, contact)
    for table in (ZoneArea, ZonePolygon):
        session.execute(delete(table).where(table.utility == utility, table.zone == wanted.code))
    for area in wanted.ranges:
        _claim(session, utility, wanted.code, area)
    for position, ring in enumerate(wanted.polygons):
        outline = ZonePolygon(utility=utility, zone=wanted.code, position=position, ring=ring)
        session.add(outline)
    session.flush()
    session.expire_all()


def _upsert(session: Session, utility: str, code: str, values: Mapping[str, str | None]) -> None:
    session.execute(
        insert(Zone)
        .values(utility=utility, code=code, **values)
        .on_conflict_do_update(index_elements=["utility", "code"], set_=dict(values))
    )


def _claim(session: Session, utility: str, code: str, area: ZoneRange) -> None:
    key = {"utility": utility, **area.model_dump()}
    session.execute(insert(ZoneArea).values(zone=code, **key).on_conflict_do_nothing())
    owner = session.scalars(select(ZoneArea).filter_by(**key)).one().zone
    if owner != code:
        raise ZoneRangeTaken(
            zone=owner, kommunenr=area.kommunenr, gnr_from=area.gnr_from, gnr_to=area.gnr_to
        )


def update_contact(session: Session, utility: str, wanted: SetZoneContact) -> bool:
    """Set a zone's phone number and email address; return False if the zone does not exist."""
    changed = session.execute(
        update(Zone)
        .where(Zone.utility == utility, Zone.code == wanted.code)
        .values(phone=wanted.phone, email=wanted.email)
        .returning(Zone.code)
    ).one_or_none()
    return changed is not None


def list_setups(session: Session, utility: str, *, outlines: bool = True) -> list[ZoneSetup]:
    """Return all zones with their areas, by code, in three queries (one without `outlines`)."""
    areas, polygons = _covered(session, utility) if outlines else ((), ())
    rows = session.execute(
        select(Zone, KnownPerson.name)
        .outerjoin(KnownPerson, KnownPerson.person_id == Zone.default_caseworker_id)
        .where(Zone.utility == utility)
        .order_by(Zone.code)
    )
    return [
        ZoneSetup(
            code=zone.code,
            name=zone.name,
            email=zone.email,
            phone=zone.phone,
            default_caseworker=_caseworker(zone, name),
            ranges=[_range(area) for area in areas if area.zone == zone.code],
            polygons=[outline.ring for outline in polygons if outline.zone == zone.code],
        )
        for zone, name in rows
    ]


def _covered(session: Session, utility: str) -> tuple[Sequence[ZoneArea], Sequence[ZonePolygon]]:
    areas = session.scalars(
        select(ZoneArea)
        .filter_by(utility=utility)
        .order_by(ZoneArea.kommunenr, ZoneArea.gnr_from, ZoneArea.bnr_from)
    ).all()
    polygons = session.scalars(
        select(ZonePolygon).filter_by(utility=utility).order_by(ZonePolygon.position)
    ).all()
    return areas, polygons


def _caseworker(zone: Zone, name: str | None) -> PersonRef | None:
    if zone.default_caseworker_id is None:
        return None
    return PersonRef(person_id=zone.default_caseworker_id, name=name or "")


def _range(area: ZoneArea) -> ZoneRange:
    return ZoneRange(
        kommunenr=area.kommunenr,
        gnr_from=area.gnr_from,
        gnr_to=area.gnr_to,
        bnr_from=area.bnr_from,
        bnr_to=area.bnr_to,
    )
