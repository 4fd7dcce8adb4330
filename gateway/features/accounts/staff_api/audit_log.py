"""Staff API route for the merged audit log of all services."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query

from gateway.features.accounts.audit_logs import WholeTrail, search_audit_logs
from gateway.platform.api.router import SESSION, resource
from gateway.platform.session import Caller, operator
from services.identity.contract.operations.trail import ListTrail

router = resource("operator: audit", *SESSION)
Reader = Annotated[Caller, operator("administrator", "auditor")]


@router.get("/operator/audit", summary="Search the audit log, newest first")
async def list_trail(caller: Reader, request: Annotated[ListTrail, Query()]) -> WholeTrail:
    return await search_audit_logs(caller, request)
