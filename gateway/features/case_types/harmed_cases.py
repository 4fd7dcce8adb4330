"""The page that lists the cases which earlier versions of their type handled wrongly."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.harmed_cases import ListHarmedCases

router = operator_pages()


@router.get("/saker-etter-oppgradering")
async def show_harmed_cases(
    request: Request, caller: Annotated[Caller, access_to(ListHarmedCases)]
) -> Response:
    found = await caller.call(ListHarmedCases())
    return await page(request, caller, "operator/harmed_cases.html", cases=found.items)
