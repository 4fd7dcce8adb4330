"""What permits oblige to afterwards; a case has its own, and an action to answer one."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import SignedIn
from services.cases.contract.operations.duties import ListDuties
from services.cases.contract.types.duties import Duties

router = resource("duties", *SESSION)


@router.get("/duties", summary="Open duties that follow permits, the first due first")
async def list_duties(caller: SignedIn, request: Annotated[ListDuties, Query()]) -> Duties:
    return await caller.call(request)
