"""Operations by which an administrator adds, replaces and removes layers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from typing import Any

from services.cases.contract.operations.map_layers import (
    MAX_LAYERS,
    AddLayerObjects,
    FinishLayerImport,
    LayerTerms,
    ListMapLayers,
    RemoveMapLayer,
    SaveWmsLayer,
    StartLayerImport,
)
from services.cases.contract.types.map_layers import LayerImport, MapLayers, MapLayerView
from services.cases.map_layers import store, views
from services.cases.map_layers.rules import code_for
from services.cases.model import MapLayer, UnusedImport
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest, Nothing

TIME_TO_FINISH = timedelta(hours=1)


def list_map_layers(_request: ListMapLayers, work: Work) -> MapLayers:
    return views.listed(store.list_layers(work.session, work.actor.utility))


def start_layer_import(request: StartLayerImport, work: Work) -> LayerImport:
    """Begin an import. Raises MapLayerNotFound, InvalidRequest."""
    utility = work.actor.utility
    _replaced_by(request, store.list_layers(work.session, utility))
    begun = UnusedImport(id=new_id(), utility=utility, expires_at=work.now + TIME_TO_FINISH)
    work.session.add(begun)
    return LayerImport(import_id=begun.id)


def add_layer_objects(request: AddLayerObjects, work: Work) -> Nothing:
    """Store a batch. Raises MapLayerNotFound."""
    begun = store.lock_unfinished(work.session, work.actor.utility, request.import_id, work.now)
    store.add_objects(work.session, begun, request.objects)
    return Nothing()


def finish_layer_import(request: FinishLayerImport, work: Work) -> MapLayerView:
    """Show an import. Raises MapLayerNotFound, InvalidRequest, Overtaken."""
    begun = store.lock_unfinished(work.session, work.actor.utility, request.import_id, work.now)
    objects, bounds = store.measure(work.session, begun.id)
    work.session.delete(begun)
    content = {"objects": objects, "skipped": request.skipped, "bounds": bounds}
    return _save(request, work, origin=request.filename, import_id=begun.id, **content)


def save_wms_layer(request: SaveWmsLayer, work: Work) -> MapLayerView:
    """Store a WMS layer. Raises MapLayerNotFound, InvalidRequest, Overtaken."""
    return _save(request, work, origin=request.wms_layers, connection=request.connection)


def remove_map_layer(request: RemoveMapLayer, work: Work) -> MapLayers:
    """Remove a layer and return the others. Raises MapLayerNotFound."""
    layers = store.lock_layers(work.session, work.actor.utility)
    layer = store.one_of(layers, request.layer_id)
    _discard_objects(work, layer)
    work.session.delete(layer)
    facts = {"map_layer": layer.name}
    work.record("map_layer_removed", chain=f"utility:{layer.utility}", facts=facts)
    return views.listed(each for each in layers if each is not layer)


def _save(request: FinishLayerImport | SaveWmsLayer, work: Work, **content: Any) -> MapLayerView:
    utility = work.actor.utility
    layers = store.lock_layers(work.session, utility)
    layer = _replaced_by(request, layers)
    request.ensure_newest(views.view(layer).version if layer else None)
    if layer is None:
        code = code_for(request.name, [each.code for each in layers])
        layer = MapLayer(id=new_id(), utility=utility, code=code, kind=request.kind)
    _discard_objects(work, layer)
    empty = {"import_id": None, "connection": None, "objects": 0, "skipped": 0, "bounds": None}
    for name, value in (empty | content).items():
        setattr(layer, name, value)
    layer.name, layer.updated_at, layer.updated_by = request.name, work.now, work.actor.name
    work.session.add(layer)
    facts = {"map_layer": layer.name, "map_source": layer.origin, "map_objects": layer.objects}
    work.record("map_layer_saved", chain=f"utility:{utility}", facts=facts)
    return views.view(layer)


def _replaced_by(terms: LayerTerms, layers: Sequence[MapLayer]) -> MapLayer | None:
    """Check the terms, and return the layer that they replace, if any."""
    layer = store.one_of(layers, terms.layer_id) if terms.layer_id else None
    others = [each.name.casefold() for each in layers if each is not layer]
    if terms.name.casefold() in others:
        error = FieldError(field="name", code="layer_name_taken")
    elif len(others) >= MAX_LAYERS:
        error = FieldError(field="name", code="layer_limit", facts={"most": MAX_LAYERS})
    elif layer and layer.kind != terms.kind:
        error = FieldError(field="kind", code="layer_kind_changed")
    else:
        return layer
    raise InvalidRequest(errors=[error])


def _discard_objects(work: Work, layer: MapLayer) -> None:
    if layer.import_id:
        unused = UnusedImport(id=layer.import_id, utility=layer.utility, expires_at=work.now)
        work.session.add(unused)
