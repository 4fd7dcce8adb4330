"""Query for the incidents on a property."""

from __future__ import annotations

from collections.abc import Sequence
from typing import get_args

from sqlalchemy import (
    ColumnElement,
    Double,
    Text,
    and_,
    any_,
    case,
    false,
    func,
    literal,
    literal_column,
    or_,
    select,
)
from sqlalchemy.dialects.postgresql import ARRAY
from sqlalchemy.orm import Session

from services.chassis.geometry import in_degrees
from services.notify.contract.operations.property_incidents import ListPropertyIncidents
from services.notify.contract.types.property_incidents import IncidentMatch
from services.notify.incidents.model.incidents import (
    ADDRESS_KEY,
    BNR,
    CASE_ID,
    GNR,
    LAT,
    LON,
    Incident,
)

MAX_LISTED = 200
METRES_AROUND = 25
MATCHES: tuple[IncidentMatch, ...] = get_args(IncidentMatch)


def list_matching(
    session: Session, utility: str, wanted: ListPropertyIncidents
) -> Sequence[tuple[Incident, IncidentMatch]]:
    """Return the newest main incidents of the matching reports, each with its best match."""
    addresses = {_address_key(each) for each in wanted.addresses} - {""}
    conditions = (
        and_(literal_column(GNR) == str(wanted.gnr), literal_column(BNR) == str(wanted.bnr)),
        literal_column(CASE_ID) == any_(literal(wanted.case_ids, ARRAY(Text))),
        literal_column(ADDRESS_KEY).in_([func.lower(each) for each in addresses])
        if addresses
        else false(),
        or_(false(), *(_is_beside(lat, lon) for lat, lon in wanted.positions)),
    )
    main = func.coalesce(Incident.part_of, Incident.reference).label("reference")
    rank = case(*((condition, at) for at, condition in enumerate(conditions)))
    matches = (
        select(main, func.min(rank).label("rank"))
        .where(Incident.utility == utility, or_(*conditions))
        .group_by(main)
        .subquery()
    )
    rows = session.execute(
        select(Incident, matches.c.rank)
        .join(matches, matches.c.reference == Incident.reference)
        .order_by(Incident.reported_at.desc(), Incident.reference)
        .limit(MAX_LISTED)
    )
    return [(incident, MATCHES[rank]) for incident, rank in rows]


def _address_key(address: str) -> str:
    """Normalise as `ADDRESS_KEY` does, except for the letter case, which the database folds."""
    return address.partition(",")[0].replace(" ", "")


def _is_beside(lat: float, lon: float) -> ColumnElement[bool]:
    east, north = in_degrees(METRES_AROUND, lat)
    its_lat, its_lon = literal_column(LAT, Double), literal_column(LON, Double)
    up, across = (its_lat - lat) / north, (its_lon - lon) / east
    return and_(
        its_lat.between(lat - north, lat + north),  # the box is what the index can search
        its_lon.between(lon - east, lon + east),
        up * up + across * across <= 1,
    )
