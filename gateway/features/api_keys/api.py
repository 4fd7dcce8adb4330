"""API routes for managing a firm's API keys."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.api_keys import CreateApiKey, ListApiKeys, RevokeApiKey
from services.identity.contract.types.api_keys import ApiKeys, NewApiKey

router = resource("api keys", *WRITES)


@router.get("/firm/api-keys", summary="List the firm's active API keys")
async def list_api_keys(caller: Annotated[Caller, access_to(ListApiKeys)]) -> ApiKeys:
    return await caller.call(ListApiKeys())


@router.post(
    "/firm/api-keys", status_code=201, summary="Create an API key; its secret is returned only once"
)
async def create_api_key(
    caller: Annotated[Caller, access_to(CreateApiKey)],
    request: Annotated[CreateApiKey, from_body(CreateApiKey)],
) -> NewApiKey:
    return await caller.call(request)


@router.delete("/firm/api-keys/{key_id}", status_code=204, summary="Revoke an API key immediately")
async def revoke_api_key(
    caller: Annotated[Caller, access_to(RevokeApiKey)], key_id: PathId
) -> Response:
    await caller.call(RevokeApiKey(key_id=key_id))
    return Response(status_code=204)
