"""The API route of the change feed."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.feed import ReadFeed
from services.cases.contract.types.feed import ChangePage

router = resource("feed", *SESSION, 409)


@router.get("/feed", summary="Read the changes to the firm's or the utility's cases, in order")
async def read_feed(
    caller: Annotated[Caller, access_to(ReadFeed)], request: Annotated[ReadFeed, Query()]
) -> ChangePage:
    return await caller.call(request)
