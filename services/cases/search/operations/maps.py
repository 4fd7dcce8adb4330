"""The map of a case and the open cases near it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.contract.operations.maps import GetCaseMap
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.drafts import CaseRef
from services.cases.contract.types.map import (
    CaseMap,
    Corner,
    Geometry,
    LineString,
    MapFacts,
    MapFeature,
    MapKind,
    Point,
    Polygon,
    Position,
)
from services.cases.search.store import nearby
from services.cases.store import cases, previous_firms
from services.chassis.db.work import Work
from services.chassis.norway import Property


def get_case_map(request: GetCaseMap, work: Work) -> CaseMap:
    """Return a case's properties and drawings, and the open cases near the first of these.

    A firm that the case was transferred from sees only the properties. Raises CaseNotFound.
    """
    row = cases.read(work, request.case_id)
    if row is None:
        left = previous_firms.get(work, request.case_id).view()
        return CaseMap(features=list(_properties(left, left.properties)))
    case_type = GuardedCase(work, row).type
    own = [
        *_properties(row.ref, case_type.properties(row.form)),
        *_drawings(row.ref, case_type.drawings(row.form_for(work.actor))),
    ]
    around = _around(work, row.id, _start(own[0].geometry)) if own else ()
    return CaseMap(features=[*own, *around])


def _properties(case: CaseRef | CaseView, properties: Iterable[Property]) -> Iterator[MapFeature]:
    for place in properties:
        if place.lat is not None and place.lon is not None:
            point = Point(coordinates=(place.lon, place.lat))
            yield _feature("property", case, point, label=place.address or str(place))


def _drawings(
    case: CaseRef, drawings: Iterable[tuple[FieldView, list[Corner]]]
) -> Iterator[MapFeature]:
    for field, corners in drawings:
        path = [(corner.lon, corner.lat) for corner in corners]
        closed = field.type == "area"
        shape = Polygon(coordinates=[[*path, path[0]]]) if closed else LineString(coordinates=path)
        yield _feature("drawing", case, shape, label="", drawn=field.label)


def _around(work: Work, case_id: str, at: Position) -> Iterator[MapFeature]:
    for found in nearby.list_nearby(work, case_id, at):
        yield _feature(
            "nearby", found.case.ref, Point(coordinates=found.at), label=found.case.place
        )


def _start(shape: Geometry) -> Position:
    """Return the first position of a geometry."""
    match shape:
        case Point():
            return shape.coordinates
        case LineString():
            return shape.coordinates[0]
        case Polygon():
            return shape.coordinates[0][0]


def _feature(kind: MapKind, case: CaseRef | CaseView, shape: Geometry, **extra: Any) -> MapFeature:
    facts = MapFacts(
        kind=kind, case_id=case.case_id, number=case.number, type_title=case.type_title, **extra
    )
    return MapFeature(geometry=shape, properties=facts)
