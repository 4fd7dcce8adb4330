"""Staff API routes for importing users and firms from a spreadsheet."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request

from gateway.features.imports.file_import import FIRMS, USERS, ExplainedFirmReport, ExplainedReport
from gateway.features.imports.table_files import TABLE_FILE, Options
from gateway.platform.api.router import WRITES, resource
from gateway.platform.session import Caller, operator

router = resource("operator: users", *WRITES)
Administrator = Annotated[Caller, operator("administrator")]
Registrar = Annotated[Caller, operator("firm_registrar")]


@router.post("/operator/users/import", openapi_extra=TABLE_FILE, summary="Import users from a file")
async def import_users(
    http: Request, caller: Administrator, options: Options, dry_run: Annotated[bool, Query()] = True
) -> ExplainedReport:
    return await USERS.run(caller, await http.body(), options, dry_run=dry_run)


@router.post("/operator/firms/import", openapi_extra=TABLE_FILE, summary="Import firms from a file")
async def import_firms(
    http: Request, caller: Registrar, options: Options, dry_run: Annotated[bool, Query()] = True
) -> ExplainedFirmReport:
    return await FIRMS.run(caller, await http.body(), options, dry_run=dry_run)
