"""API routes for the pipes around a firm's approved case."""

from __future__ import annotations

from typing import Annotated

from fastapi import Path, Request, Response

from gateway.features.map_layers.wms_layers import PICTURE, picture
from gateway.platform.api.bodies import PathId
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Contractor
from gateway.ui.forms import validate
from services.cases.contract.operations.map_layers import GetCasePictureAccess, GetCasePipes
from services.cases.contract.types.map_layers import MapLayerNotFound

router = resource("pipes", *SESSION)
PICTURE_SIZE = (512, 512)

router.forward("GET", "/cases/{case_id}/pipes", GetCasePipes)


@router.get(
    "/cases/{case_id}/pipes/{layer_id}/{number}",
    summary="Get one of the `pictures` of a WMS layer, counted from 0; the access is logged",
    **PICTURE,
)
async def get_case_pipe_picture(
    http: Request,
    caller: Contractor,
    case_id: PathId,
    layer_id: PathId,
    number: Annotated[int, Path(ge=0, le=1000)],
) -> Response:
    requested = {"case_id": case_id, "layer_id": layer_id, "number": number}
    access = await caller.call(validate(GetCasePictureAccess, requested))
    if access.bounds is None:
        raise MapLayerNotFound
    return await picture(http, caller, access.connection, access.bounds, PICTURE_SIZE)
