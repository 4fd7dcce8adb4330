"""API route that lists permit obligations. They are answered through a case action."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.duties import ListDuties
from services.cases.contract.types.duties import Duties

router = resource("duties", *SESSION)


@router.get("/duties", summary="List open permit obligations, soonest due first")
async def list_duties(
    caller: Annotated[Caller, access_to(ListDuties)], request: Annotated[ListDuties, Query()]
) -> Duties:
    return await caller.call(request)
