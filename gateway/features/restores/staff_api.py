"""Staff API routes for the report of a restore, and its review."""

from __future__ import annotations

from typing import Annotated

from gateway.features.restores.report import RestoreReports, load_reports
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, access_to
from services.identity.contract.operations.restores import ListRestores, ReviewRestore

router = resource("operator: restores", *WRITES)

router.forward("POST", "/operator/restores/{restore_id}/review", ReviewRestore, 204)


@router.get("/operator/restores", summary="List the restores of a backup, with what each has lost")
async def list_restores(caller: Annotated[Caller, access_to(ListRestores)]) -> RestoreReports:
    return await load_reports(caller)
