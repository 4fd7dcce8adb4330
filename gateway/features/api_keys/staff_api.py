"""API routes for managing the utility's own API keys."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import PathId, from_body
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.api_keys import (
    CreateUtilityKey,
    ListUtilityKeys,
    RevokeUtilityKey,
)
from services.identity.contract.types.api_keys import ApiKeys, NewApiKey

router = resource("api keys", *WRITES)


@router.get("/operator/api-keys", summary="List the utility's own active API keys")
async def list_utility_keys(caller: Annotated[Caller, access_to(ListUtilityKeys)]) -> ApiKeys:
    return await caller.call(ListUtilityKeys())


@router.post(
    "/operator/api-keys",
    status_code=201,
    summary="Create an API key for the utility; its secret is returned only once",
)
async def create_utility_key(
    caller: Annotated[Caller, access_to(CreateUtilityKey)],
    request: Annotated[CreateUtilityKey, from_body(CreateUtilityKey)],
) -> NewApiKey:
    return await caller.call(request)


@router.delete(
    "/operator/api-keys/{key_id}", status_code=204, summary="Revoke one of the utility's API keys"
)
async def revoke_utility_key(
    caller: Annotated[Caller, access_to(RevokeUtilityKey)], key_id: PathId
) -> Response:
    await caller.call(RevokeUtilityKey(key_id=key_id))
    return Response(status_code=204)
