"""Staff API routes for map layers."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Query, Request, Response

from gateway.features.map_layers.importing import import_posted_file
from gateway.features.map_layers.wms_layers import PICTURE, WmsLayerBody, picture, save_wms
from gateway.platform.api.bodies import PathId
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import validate
from services.cases.contract.operations.map_layers import (
    GetLayerMap,
    GetWmsAccess,
    ListMapLayers,
    RemoveMapLayer,
    SaveWmsLayer,
    StartLayerImport,
)
from services.cases.contract.types.map_layers import Bounds, LayerMap, MapLayers, MapLayerView
from services.chassis.messages import FieldError, InvalidRequest

router = resource("operator: map layers", *WRITES)
Bbox = Annotated[
    str,
    Query(
        max_length=200,
        description="West, south, east and north, in WGS 84 degrees",
        examples=["5.320,60.391,5.326,60.394"],
    ),
]
Pixels = Annotated[int, Query(ge=1, le=2048)]
_FIELDS = {
    "file": {
        "type": "string",
        "contentMediaType": "application/octet-stream",
        "description": "GeoJSON, SOSI, GeoPackage or zipped Shapefile, at most 100 MiB",
    },
    "name": {"type": "string", "maxLength": 60},
    "kind": {"enum": ["pipes", "areas"]},
    "layer_id": {"type": "string", "description": "The layer to replace"},
    "seen": {"type": "string", "description": "The `version` of the layer to replace"},
}
_SCHEMA = {"type": "object", "required": ["file", "name", "kind"], "properties": _FIELDS}
_FORM: dict[str, Any] = {
    "requestBody": {"required": True, "content": {"multipart/form-data": {"schema": _SCHEMA}}}
}

router.forward("GET", "/operator/map-layers", ListMapLayers)


@router.post(
    "/operator/map-layers/file",
    summary="Add or replace a layer from a file",
    openapi_extra=_FORM,
)
async def import_map_layer(
    http: Request, caller: Annotated[Caller, access_to(StartLayerImport)]
) -> MapLayerView:
    return await import_posted_file(http, caller)


@router.post("/operator/map-layers/wms", summary="Add or replace a layer from a WMS")
async def save_wms_layer(
    http: Request,
    caller: Annotated[Caller, access_to(SaveWmsLayer)],
    body: Annotated[WmsLayerBody, STRICT_JSON],
) -> MapLayerView:
    return await save_wms(http, caller, body)


@router.delete("/operator/map-layers/{layer_id}", summary="Remove a map layer")
async def remove_map_layer(
    caller: Annotated[Caller, access_to(RemoveMapLayer)], layer_id: PathId
) -> MapLayers:
    return await caller.call(validate(RemoveMapLayer, {"layer_id": layer_id}))


@router.get("/operator/map-features", summary="Get the pipes and areas in a box, as GeoJSON")
async def get_layer_map(caller: Annotated[Caller, access_to(GetLayerMap)], bbox: Bbox) -> LayerMap:
    return await caller.call(GetLayerMap(bounds=_bounds(bbox)))


@router.get(
    "/operator/map-layers/{layer_id}/picture", summary="Get a picture of a WMS layer", **PICTURE
)
async def get_layer_picture(
    http: Request,
    caller: Annotated[Caller, access_to(GetWmsAccess)],
    layer_id: PathId,
    bbox: Bbox,
    *,
    width: Pixels = 512,
    height: Pixels = 512,
) -> Response:
    bounds = _bounds(bbox)
    access = await caller.call(validate(GetWmsAccess, {"layer_id": layer_id}))
    return await picture(http, caller, access.connection, bounds, (width, height))


def _bounds(bbox: str) -> Bounds:
    try:
        west, south, east, north = map(float, bbox.split(","))
    except ValueError:
        west = south = east = north = 0.0
    if not (-180 <= west < east <= 180 and -90 <= south < north <= 90):
        raise InvalidRequest(errors=[FieldError(field="bbox", code="layer_bbox")])
    return west, south, east, north
