"""Spatial queries on the objects of map layers."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from sqlalchemy import Row, select, text
from sqlalchemy.orm import Session

from services.cases.contract.types.map_layers import Bounds
from services.cases.model import MapLayer

_OVERLAPPING = text(
    """
    SELECT DISTINCT ON (id) * FROM (
        SELECT found.* FROM unnest(CAST(:boxes AS text[])) AS wanted, LATERAL (
            SELECT id, paths, name, network, dimension, material FROM map_object
            WHERE extent && CAST(wanted AS box) AND import_id || '' = :import_id OFFSET 0) AS found
        LIMIT :most) AS every
    """
)
"""The concatenation keeps the planner on the spatial index. Just after an import it has no
statistics for the new id, and would read the whole layer through the index on `import_id`.
"""


def as_box(bounds: Bounds) -> str:
    """Format bounds as a literal of PostgreSQL's `box`."""
    return "({},{}),({},{})".format(*bounds)


def list_overlapping(
    session: Session, import_id: str, boxes: Sequence[Bounds], most: int | None = None
) -> Sequence[Row[Any]]:
    """Return the objects whose extents overlap any box. `most` counts one for each such box."""
    values = {"import_id": import_id, "boxes": [as_box(box) for box in boxes], "most": most}
    return session.execute(_OVERLAPPING, values).all()


def imported_areas(session: Session, utility: str, codes: Collection[str]) -> dict[str, str]:
    """Map each code that names an uploaded layer of areas to the id of its import."""
    rows = session.execute(
        select(MapLayer.code, MapLayer.import_id).where(
            MapLayer.utility == utility, MapLayer.kind == "areas", MapLayer.code.in_(codes)
        )
    )
    return {code: import_id for code, import_id in rows if import_id}


def names_of_areas(session: Session, utility: str) -> dict[str, str]:
    """Return the names of the uploaded layers of areas, by code."""
    uploaded = select(MapLayer.code, MapLayer.name).where(
        MapLayer.utility == utility, MapLayer.kind == "areas", MapLayer.import_id.is_not(None)
    )
    return dict(session.execute(uploaded.order_by(MapLayer.name)).all())
