"""The operator portal's page for map layers."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.map_layers.importing import import_posted_file
from gateway.features.map_layers.wms_layers import WmsLayerBody, save_wms
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit, validate, with_idempotency_key
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.map_layers import ListMapLayers, RemoveMapLayer
from services.cases.contract.types.map_layers import PIPE_METRES

router = operator_pages()
Reader = Annotated[Caller, access_to(ListMapLayers)]
Administrator = Annotated[Caller, access_to(RemoveMapLayer)]


@router.get("/kartlag")
async def show_layers(request: Request, caller: Reader) -> Response:
    """List the layers above a map of them."""
    layers = (await caller.call(ListMapLayers())).items
    return await page(
        request, caller, "operator/map_layers.html", layers=layers, metres=PIPE_METRES
    )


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
