"""The coordinates in a form: their default UTM zone, and warnings about distant ones."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.copying import fitting_answers
from services.cases.catalogue.warnings import warning_at
from services.cases.contract.types.forms import AnswerWarning
from services.cases.contract.types.map import Corner
from services.cases.contract.types.zones import FAR_METRES
from services.cases.domain.paths import nearest_point
from services.cases.store import identity
from services.chassis.db.work import Work
from services.chassis.geometry import Point, distance
from services.chassis.norway.utm import utm, utm_zone_of

EAST, NORTH, ZONE = "outlet_east", "outlet_north", "outlet_zone"
NEAR_METRES = 100
"""A property's position is its address point, which may be well inside a large plot."""
_ZONES = {"utm33": 33, "utm35": 35}


def default_zone(work: Work, case_type: CaseType) -> dict[str, Any]:
    """Return the utility's UTM zone as an answer, if the form asks for one."""
    if not case_type.field(ZONE):
        return {}
    known = identity.find_utility(work.session, work.actor.utility)
    answer = {ZONE: f"utm{utm_zone_of(known.coordinate_system) if known else 32}"}
    return dict(fitting_answers([ZONE], answer, case_type))


def find_distant(case: GuardedCase) -> list[AnswerWarning]:
    """Return a warning for each answer that is far from the utility or the properties."""
    points = list(_points(case))
    if not points:
        return []
    anchors = [(x.lon, x.lat) for x in case.type.properties(case.row.form) if x.lon and x.lat]
    known = identity.find_utility(case.work.session, case.row.utility)
    if known and known.centre:
        anchors.append((known.centre["lon"], known.centre["lat"]))
    distances = sorted(
        (min((distance(x, at) for x in anchors), default=0), name) for name, at in points
    )
    furthest = {name: metres for metres, name in distances if metres > FAR_METRES}
    far = [
        warning_at(case.type, name, "far_away", f"{x / 1000:.0f}") for name, x in furthest.items()
    ]
    return far or list(_off_property(case))


def _off_property(case: GuardedCase) -> Iterator[AnswerWarning]:
    """Question a route that comes near none of the properties, if all have a position."""
    properties = case.type.properties(case.row.form)
    positions = [Corner(lat=x.lat, lon=x.lon) for x in properties if x.lat and x.lon]
    routes: dict[str, list[Sequence[Corner]]] = {}
    for field, shape in case.type.drawings(case.row.form):
        if field.type == "line" and len(positions) == len(properties):
            routes.setdefault(field.name, []).append(shape)
    for name, lines in routes.items():
        metres = min((x.metres for at in positions if (x := nearest_point(at, lines))), default=0)
        if metres > NEAR_METRES:
            yield warning_at(case.type, name, "off_property", f"{metres:.0f}")


def _points(case: GuardedCase) -> Iterator[tuple[str, Point]]:
    for field, shape in case.type.drawings(case.row.form):
        yield from ((field.name, (corner.lon, corner.lat)) for corner in shape)
    shown = case.type.answers(case.row.form)
    with suppress(KeyError, TypeError, ValueError, OverflowError):  # the type may be the utility's
        zone = _ZONES.get(shown.get(ZONE, ""), 32)
        lat, lon = utm(zone).to_degrees(float(shown[EAST]), float(shown[NORTH]))
        yield case.type.roles.name(EAST), (lon, lat)
