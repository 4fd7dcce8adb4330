"""The operator portal's page for map layers."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.map_layers.importing import import_posted_file
from gateway.features.map_layers.wms_layers import WmsLayerBody, save_wms
from gateway.platform.session import Caller, access_to
from gateway.platform.state import gateway_of
from gateway.ui.forms import on_refusal, read_form, submit, validate, with_idempotency_key
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from gateway.ui.site_context import SiteContextCache
from services.cases.contract.operations.map_layers import ListMapLayers, RemoveMapLayer
from services.cases.contract.types.map_layers import PIPE_METRES, Bounds
from services.cases.contract.types.zones import FAR_METRES
from services.chassis.geometry import distance
from services.identity.contract.types.utilities import MapCentre

router = operator_pages()
Reader = Annotated[Caller, access_to(ListMapLayers)]
Administrator = Annotated[Caller, access_to(RemoveMapLayer)]


@router.get("/kartlag")
async def show_layers(request: Request, caller: Reader) -> Response:
    """List the layers above a map of them."""
    layers = (await caller.call(ListMapLayers())).items
    centre = (await gateway_of(request).part(SiteContextCache).get(caller.utility)).utility.centre
    away = {x.layer_id: _metres_from(centre, x.bounds) for x in layers if centre and x.bounds}
    far = {
        layer_id: round(metres / 1000) for layer_id, metres in away.items() if metres > FAR_METRES
    }
    return await page(
        request, caller, "operator/map_layers.html", layers=layers, far=far, metres=PIPE_METRES
    )


def _metres_from(centre: MapCentre, bounds: Bounds) -> float:
    """Return the distance to the layer's furthest side."""
    west, south, east, north = bounds
    sides = (west, centre.lat), (east, centre.lat), (centre.lon, south), (centre.lon, north)
    return max(distance((centre.lon, centre.lat), each) for each in sides)


@router.get("/kartlag/fil")
async def show_file_form(request: Request, caller: Administrator) -> Response:
    """Show the form that adds a layer from a file, or replaces the layer `lag`."""
    return await _form_page(request, caller, "fil")


@router.post("/kartlag/fil")
@on_refusal(show_file_form)
async def save_file(request: Request, caller: Administrator) -> Response:
    layer = await import_posted_file(request, caller)
    return redirect(f"/kartlag#lag-{layer.code}")


@router.get("/kartlag/wms")
async def show_wms_form(request: Request, caller: Administrator) -> Response:
    """Show the form that adds a layer from a WMS, or replaces the layer `lag`."""
    return await _form_page(request, caller, "wms")


@router.post("/kartlag/wms")
@on_refusal(show_wms_form)
async def save_service(request: Request, caller: Administrator) -> Response:
    """Try a WMS, and save it."""
    form = await read_form(request)
    body = validate(WmsLayerBody, form.texts(*WmsLayerBody.model_fields))
    layer = await save_wms(request, with_idempotency_key(caller, form), body)
    return redirect(f"/kartlag#lag-{layer.code}")


@router.post("/kartlag/{layer_id}/fjern")
@on_refusal(show_layers)
async def remove_layer(request: Request, caller: Administrator, layer_id: str) -> Response:
    await submit(request, caller, RemoveMapLayer, layer_id=layer_id)
    return redirect("/kartlag")


async def _form_page(request: Request, caller: Caller, source: str) -> Response:
    layers, wanted = (await caller.call(ListMapLayers())).items, request.query_params.get("lag")
    layer = next((each for each in layers if each.layer_id == wanted), None)
    return await page(request, caller, "operator/map_layer.html", layer=layer, source=source)
