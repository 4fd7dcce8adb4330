"""Operator portal page listing overdue permit obligations."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, operator
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.duties import ListDuties

router = operator_pages()


@router.get("/plikter")
async def list_overdue(
    request: Request, caller: Annotated[Caller, operator()], cursor: str = ""
) -> Response:
    """List overdue permit obligations, longest overdue first."""
    found = await caller.call(ListDuties(overdue=True, cursor=cursor))
    return await page(request, caller, "operator/duties.html", found=found)
