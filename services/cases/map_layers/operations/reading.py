"""Operations that read layers: staff by bounding box, and a firm around its approved case."""

from __future__ import annotations

from typing import Any

from services.cases.case.map_answers import shapes_of
from services.cases.case.visible import VisibleCase
from services.cases.contract.operations.map_layers import (
    GetCasePictureAccess,
    GetCasePipes,
    GetLayerMap,
    GetWmsAccess,
)
from services.cases.contract.party_errors import NotYourPart
from services.cases.contract.types.map_layers import (
    PIPE_METRES,
    LayerFeature,
    LayerMap,
    MapLayerNotFound,
    PipesNotAvailable,
    WmsAccess,
)
from services.cases.domain.map_geometry import Surroundings
from services.cases.map_layers import store, views
from services.cases.model import MapLayer
from services.cases.store import access, map_objects
from services.chassis.db.work import Work, autocommit

MAX_OBJECTS = 2000
"""Objects of one layer in a response to staff."""
MAX_VERTICES = 100_000
MAX_PICTURES = 40


@autocommit
def get_layer_map(request: GetLayerMap, work: Work) -> LayerMap:
    """Return each layer's objects in a box, or none if it has too many."""
    layers = store.list_layers(work.session, work.actor.utility)
    features, too_many = list[LayerFeature](), []
    for layer in layers:
        if not layer.import_id:
            continue
        found = map_objects.list_overlapping(
            work.session, layer.import_id, [request.bounds], MAX_OBJECTS + 1
        )
        vertices = sum(len(path) for each in found for path in each.paths)
        if len(found) > MAX_OBJECTS or vertices > MAX_VERTICES:
            too_many.append(layer.id)
        else:
            features += (views.feature(layer, each, each.paths) for each in found)
    return LayerMap(features=features, layers=[*map(views.summary, layers)], too_many=too_many)


@autocommit
def get_wms_access(request: GetWmsAccess, work: Work) -> WmsAccess:
    """Return a WMS layer's connection. Raises MapLayerNotFound."""
    layer = store.one_of(store.list_layers(work.session, work.actor.utility), request.layer_id)
    if not layer.connection:
        raise MapLayerNotFound
    return WmsAccess(connection=layer.connection)


def get_case_pipes(request: GetCasePipes, work: Work) -> LayerMap:
    """Return the pipes around a case, cut off at the limit.

    Raises CaseNotFound, NotYourPart, PipesNotAvailable.
    """
    around, layers = _surroundings(work, request.case_id), _pipe_layers(work)
    features = [
        views.feature(layer, pipe, [part])
        for layer in layers
        if layer.import_id
        for pipe in map_objects.list_overlapping(work.session, layer.import_id, around.boxes)
        for part in around.clip(pipe.paths[0])
    ]
    if imported := [layer.name for layer in layers if layer.import_id]:
        _log(work, request.case_id, map_layer=", ".join(imported), map_objects=len(features))
    has_wms = any(layer.connection for layer in layers)
    return LayerMap(
        features=features,
        layers=[*map(views.summary, layers)],
        pictures=around.squares(MAX_PICTURES) if has_wms else [],
    )


def get_case_picture_access(request: GetCasePictureAccess, work: Work) -> WmsAccess:
    """Return a WMS layer's connection, and the extent of one picture around a case.

    Raises CaseNotFound, NotYourPart, PipesNotAvailable, MapLayerNotFound.
    """
    squares = _surroundings(work, request.case_id).squares(MAX_PICTURES)
    layer = store.one_of(_pipe_layers(work), request.layer_id)
    if not layer.connection or request.number >= len(squares):
        raise MapLayerNotFound
    _log(work, request.case_id, map_layer=layer.name, map_picture=request.number + 1)
    return WmsAccess(connection=layer.connection, bounds=squares[request.number])


def _surroundings(work: Work, case_id: str) -> Surroundings:
    """Return where the firm may see pipes. The form of an approved case cannot be changed."""
    case = VisibleCase.load(work, case_id)
    if (standing := access.access_level_of(case.row, work.actor)) != "applicant":
        raise NotYourPart(standing=standing)
    if not case.sees_pipes:
        raise PipesNotAvailable
    shapes = shapes_of(case.type, case.row.form)
    return Surroundings((shape.path for shape in shapes), PIPE_METRES)


def _pipe_layers(work: Work) -> list[MapLayer]:
    layers = store.list_layers(work.session, work.actor.utility)
    return [layer for layer in layers if layer.kind == "pipes"]


def _log(work: Work, case_id: str, **facts: Any) -> None:
    work.record("pipes_viewed", chain=f"case:{case_id}", facts=facts)
