"""API routes for a firm's own part of a property's history."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request

from gateway.features.properties.geojson import GeoJson, PropertyMap, property_map
from gateway.features.properties.overview import PropertyKey, PropertyView, read_property
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, Contractor, access_to
from services.cases.contract.operations.properties import GetPropertyHistory

router = resource("properties", *SESSION)


@router.get("/properties/{key}", summary="Get the firm's own history on a property")
async def get_own_property(
    http: Request,
    caller: Annotated[Caller, access_to(GetPropertyHistory, "contractor")],
    key: PropertyKey,
) -> PropertyView:
    return await read_property(http, caller, key)


@router.get(
    "/properties/{key}/map",
    summary="Get the firm's own history on a property, as GeoJSON",
    response_class=GeoJson,
)
async def get_own_property_map(http: Request, caller: Contractor, key: PropertyKey) -> PropertyMap:
    return await property_map(caller, await read_property(http, caller, key))
