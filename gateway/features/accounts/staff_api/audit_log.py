"""Staff API routes for the merged audit log of all services."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from fastapi.responses import StreamingResponse

from gateway.features.accounts.audit_export import export_audit_log
from gateway.features.accounts.audit_logs import WholeTrail, search_audit_logs
from gateway.platform.api.router import SESSION, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.trail import ListTrail

router = resource("operator: audit", *SESSION)


@router.get("/operator/audit", summary="Search the audit log, newest first")
async def list_trail(
    caller: Annotated[Caller, access_to(ListTrail)], request: Annotated[ListTrail, Query()]
) -> WholeTrail:
    return await search_audit_logs(caller, request)


@router.get(
    "/operator/audit.csv",
    summary="Export all matching audit log entries as CSV",
    response_class=StreamingResponse,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_trail(
    caller: Annotated[Caller, access_to(ListTrail)], request: Annotated[ListTrail, Query()]
) -> StreamingResponse:
    return StreamingResponse(
        await export_audit_log(caller, request),
        media_type=MEDIA_TYPE,
        headers={"Content-Disposition": 'attachment; filename="sporing.csv"'},
    )
