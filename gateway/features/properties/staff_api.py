"""Staff API routes for a property's history."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.features.properties.geojson import GeoJson, PropertyMap, property_map
from gateway.features.properties.overview import PropertyKey, PropertyView, read_property
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, operator

router = resource("operator: properties", *SESSION)
Staff = Annotated[Caller, operator()]


@router.get("/operator/properties/{key}", summary="Get everything on a property")
async def get_property(http: Request, caller: Staff, key: PropertyKey) -> PropertyView:
    return await read_property(http, caller, key)


@router.get(
    "/operator/properties/{key}/map",
    summary="Get everything on a property, as GeoJSON",
    response_class=GeoJson,
)
async def get_property_map(http: Request, caller: Staff, key: PropertyKey) -> PropertyMap:
    return await property_map(caller, await read_property(http, caller, key))
