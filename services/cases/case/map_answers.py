"""Answers that come from the map: whether a case touches a layer of areas (`FieldView.touches`).

They are stored in the form like any other answer, so conditions, letters and the archive need
nothing special.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy.orm import Session

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.form_check import Values
from services.cases.domain.map_geometry import Path, bounds_of, touches
from services.cases.model import Case
from services.cases.store import map_objects


class Shape(NamedTuple):
    """A property's point, or a line or closed area that was drawn in the form."""

    path: Path
    is_area: bool = False


def shapes_of(case_type: CaseType, form: Values) -> Iterator[Shape]:
    """Yield where the form places the work."""
    for place in case_type.properties(form):
        if place.lat is not None and place.lon is not None:
            yield Shape([(place.lon, place.lat)])
    for field, corners in case_type.drawings(form):
        path = [(corner.lon, corner.lat) for corner in corners]
        yield Shape([*path, path[0]], is_area=True) if field.type == "area" else Shape(path)


def with_map_answers(session: Session, row: Case, case_type: CaseType, form: Values) -> Values:
    """Return `form` with the server's own answers, whatever a client sent for them.

    A submitted case retains its answers unless its location is corrected. There is no answer
    without a location, or if the layer is missing or comes from a WMS.
    """
    fields = case_type.map_fields
    if not fields:
        return form
    given, stored = _without(form, fields), row.form or {}
    shapes = list(shapes_of(case_type, given))
    if row.status != "draft" and shapes == list(shapes_of(case_type, _without(stored, fields))):
        return case_type.visible(given | {name: stored[name] for name in fields if name in stored})
    layers = map_objects.imported_areas(session, row.utility, [*fields.values()]) if shapes else {}
    found = {code: _touches_any(session, import_id, shapes) for code, import_id in layers.items()}
    return given | {name: found[code] for name, code in fields.items() if code in found}


def _without(form: Values, fields: dict[str, str]) -> Values:
    return {name: value for name, value in form.items() if name not in fields}


def _touches_any(session: Session, import_id: str, shapes: list[Shape]) -> bool:
    boxes = [bounds_of(shape.path) for shape in shapes]
    return any(
        touches(shape.path, area.paths, is_area=shape.is_area)
        for area in map_objects.list_overlapping(session, import_id, boxes)
        for shape in shapes
    )
