"""API routes for a firm's own invoice lines."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.features.fees.export import export
from gateway.platform.api.router import SESSION, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, access_to
from services.cases.contract.operations.fees import ListOwnInvoiceLines
from services.chassis.norway import Day

router = resource("fees", *SESSION)

router.forward("GET", "/invoice-lines", ListOwnInvoiceLines)


@router.get(
    "/invoice-lines.csv",
    summary="Export the firm's charges and credits of a period as CSV",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_own_invoice_lines(
    caller: Annotated[Caller, access_to(ListOwnInvoiceLines)],
    since: Day | None = None,
    until: Day | None = None,
) -> Response:
    return await export(caller, since, until, ListOwnInvoiceLines)
