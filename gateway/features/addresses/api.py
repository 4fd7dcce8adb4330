"""API route for looking up addresses and properties when filling in forms."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request

from gateway.features.addresses.search import find_local
from gateway.platform.addresses.models import AddressAnswer, AddressQuery
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import SignedIn
from gateway.platform.state import gateway_of

router = resource("addresses", *SESSION)


@router.get("/addresses", summary="Look up an address, a cadastral number or a point")
async def find_addresses(
    request: Request, caller: SignedIn, query: Annotated[AddressQuery, Query()]
) -> AddressAnswer:
    if query.local:
        return await find_local(request, caller, query)
    return await gateway_of(request).addresses.find(query)
