"""Saving a WMS layer, and serving its pictures."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response
from pydantic import Field

from gateway.features.map_layers.wms import client
from gateway.features.map_layers.wms.protocol import Connection, WmsFailed
from gateway.features.map_layers.wms.sealing import seal, unseal
from gateway.platform.refusals import MapServiceFailed
from gateway.platform.session import Caller
from gateway.platform.state import gateway_of
from gateway.settings import InternalTargets
from gateway.ui.forms import validate
from services.cases.contract.operations.map_layers import LayerTerms, SaveWmsLayer
from services.cases.contract.types.map_layers import Bounds, MapLayerView
from services.chassis.logging import logger
from services.chassis.messages import FieldError, InvalidRequest, OneLine, is_practice

log = logger(__name__)
PICTURE: dict[str, Any] = {
    "response_class": Response,
    "responses": {200: {"content": {"image/png": {}}}},
}
"""The route options of a picture."""


class WmsLayerBody(LayerTerms):
    """A layer from a WMS. The address and credentials cannot be read back."""

    url: str = Field(min_length=1, max_length=2000, repr=False)
    wms_layers: Annotated[str, Field(min_length=1, max_length=500), OneLine]
    """The names of the WMS's layers, separated by commas, with the bottom layer first."""
    username: Annotated[str, Field(max_length=200), OneLine] = ""
    password: str = Field(default="", max_length=200, repr=False)
    """For HTTP Basic authentication."""
    seen: str = Field(default="", max_length=64)
    """The `version` of the layer that is replaced; empty to overwrite."""


async def save_wms(request: Request, caller: Caller, body: WmsLayerBody) -> MapLayerView:
    """Store a layer once its WMS has delivered a picture. Raises InvalidRequest, CallFailed."""
    layers = [name.strip() for name in body.wms_layers.split(",")]
    wanted = Connection(url=body.url, layers=layers, username=body.username, password=body.password)
    try:
        connection = await client.connect(wanted, _internal(request, caller))
    except WmsFailed as failed:
        error = FieldError(field=failed.field, code=failed.code, facts=failed.facts)
        raise InvalidRequest(errors=[error]) from None
    sealed = seal(connection, gateway_of(request).settings.upload_key, caller.utility)
    terms = body.model_dump(exclude={"url", "username", "password"})
    return await caller.call(validate(SaveWmsLayer, {**terms, "connection": sealed}))


async def picture(
    request: Request, caller: Caller, sealed: str, bounds: Bounds, size: tuple[int, int]
) -> Response:
    """Return a picture. Raises MapServiceFailed, without the server's text: it may name a host."""
    try:
        connection = unseal(sealed, gateway_of(request).settings.upload_key, caller.utility)
        content = await client.get_picture(connection, _internal(request, caller), bounds, size)
    except WmsFailed as failed:
        log.warning("wms_failed", cause=failed.code)
        raise MapServiceFailed(retry_after=10) from None
    return Response(content, media_type="image/png", headers={"Cache-Control": "no-store"})


def _internal(request: Request, caller: Caller) -> InternalTargets:
    """Return the allow-list. A practice utility has none, as any user can administer one."""
    listed = gateway_of(request).settings.webhook_targets
    return InternalTargets() if is_practice(caller.utility) else listed
