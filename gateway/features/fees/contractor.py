"""The contractor portal's page of the firm's own invoice lines."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.features.fees.lines_page import show_lines
from gateway.platform.session import Contractor
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.fees import ListOwnInvoiceLines

router = contractor_pages()


@router.get("/gebyrer")
async def show_own_lines(request: Request, caller: Contractor) -> Response:
    return await show_lines(request, caller, ListOwnInvoiceLines, "contractor/invoice_lines.html")
