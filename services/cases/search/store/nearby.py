"""Query for the open cases near a map position."""

from __future__ import annotations

from typing import NamedTuple

from sqlalchemy import Double, literal_column, select

from services.cases.contract.types.map import Position
from services.cases.model import Case
from services.cases.model.case_indexes import PLACED_LAT, PLACED_LON, UNFINISHED
from services.cases.store.access import visible
from services.chassis.db.work import Work
from services.chassis.geometry import in_degrees

METRES_AROUND = 300
MAX_RESULTS = 50
_LAT = literal_column(PLACED_LAT, Double)
_LON = literal_column(PLACED_LON, Double)


class PlacedCase(NamedTuple):
    """A case with the position of its first property."""

    case: Case
    at: Position


def list_nearby(work: Work, case_id: str, at: Position) -> list[PlacedCase]:
    """Return the other visible open cases whose first property is in a square around `at`.

    The most recently changed come first.
    """
    lon, lat = at
    east, north = in_degrees(METRES_AROUND, lat)
    found = work.session.execute(
        select(Case, _LAT, _LON)
        .where(
            visible(work.actor),
            Case.utility == work.actor.utility,  # leading column of the index
            Case.id != case_id,
            UNFINISHED,
            _LAT.between(lat - north, lat + north),
            _LON.between(lon - east, lon + east),
        )
        .order_by(Case.updated_at.desc(), Case.id)
        .limit(MAX_RESULTS)
    )
    return [PlacedCase(case, (its_lon, its_lat)) for case, its_lat, its_lon in found]
