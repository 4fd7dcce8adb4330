"""Queries on layers and their imports."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete, select, text
from sqlalchemy.orm import Session

from services.cases.contract.types.map_layers import LayerObject, MapLayerNotFound
from services.cases.domain.map_geometry import bounds_of
from services.cases.model import MapLayer, MapObject, UnusedImport
from services.cases.store.map_objects import as_box

_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended('map_layers:' || :utility, 0))")
_INSERT = text(
    """
    INSERT INTO map_object (utility, import_id, extent, paths, name, network, dimension, material)
    SELECT :utility, :import_id, * FROM jsonb_to_recordset(CAST(:objects AS jsonb))
        AS given (extent box, paths jsonb, name text, network text, dimension text, material text)
    """
)
_MEASURE = text(
    """
    SELECT count(*), min((extent[1])[0]), min((extent[1])[1]),
        max((extent[0])[0]), max((extent[0])[1])
    FROM map_object WHERE import_id = :import_id
    """
)


def list_layers(session: Session, utility: str) -> Sequence[MapLayer]:
    found = select(MapLayer).where(MapLayer.utility == utility).order_by(MapLayer.name)
    return session.scalars(found).all()


def lock_layers(session: Session, utility: str) -> Sequence[MapLayer]:
    """Return the layers, which no one else can add to or change until the transaction ends."""
    session.execute(_LOCK, {"utility": utility})
    return list_layers(session, utility)


def one_of(layers: Sequence[MapLayer], layer_id: str) -> MapLayer:
    """Return the layer with this id. Raises MapLayerNotFound."""
    for layer in layers:
        if layer.id == layer_id:
            return layer
    raise MapLayerNotFound


def lock_unfinished(session: Session, utility: str, import_id: str, now: datetime) -> UnusedImport:
    """Lock an import that has not expired. Raises MapLayerNotFound."""
    found = session.get(UnusedImport, import_id, with_for_update=True)
    if found is None or found.utility != utility or found.expires_at <= now:
        raise MapLayerNotFound
    return found


def add_objects(session: Session, into: UnusedImport, objects: Sequence[LayerObject]) -> None:
    """Insert objects with one statement."""
    rows = [{**vars(each), "extent": as_box(bounds_of(each.paths[0]))} for each in objects]
    values = {"utility": into.utility, "import_id": into.id, "objects": json.dumps(rows)}
    session.execute(_INSERT, values)


def measure(session: Session, import_id: str) -> tuple[int, list[float] | None]:
    """Return the number of an import's objects, and their bounds."""
    count, *bounds = session.execute(_MEASURE, {"import_id": import_id}).one()
    return count, bounds if count else None


def purge_expired(session: Session, now: datetime, limit: int) -> int:
    """Delete up to `limit` objects of one expired import, and the import once it is empty."""
    expired = select(UnusedImport).where(UnusedImport.expires_at <= now).limit(1)
    unused = session.scalar(expired.with_for_update(skip_locked=True))
    if unused is None:
        return 0
    batch = select(MapObject.id).where(MapObject.import_id == unused.id).limit(limit)
    deletion = delete(MapObject).where(MapObject.id.in_(batch)).returning(MapObject.id)
    deleted = len(session.connection().execute(deletion).all())
    if deleted < limit:
        session.delete(unused)
    return max(deleted, 1)
