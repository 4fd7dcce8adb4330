"""Operator portal page listing final documentation that awaits review or is missing."""

from __future__ import annotations

from typing import Annotated, Literal, get_args

from fastapi import Query, Request, Response
from pydantic import BaseModel

from gateway.platform.session import Caller, operator
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.completion import (
    ListOwedDocumentation,
    ListUncheckedDocumentation,
)
from services.cases.contract.types.completion import OwedDocumentations, UncheckedDocumentations

router = operator_pages()
View = Literal["levert", "mangler"]
"""The page's tabs: documentation awaiting review, and missing documentation."""


class Asked(BaseModel):
    """The query of the documentation page: tab and pagination cursor."""

    vis: View = "levert"
    cursor: str = ""


@router.get("/dokumentasjon")
async def list_documentation(
    request: Request,
    caller: Annotated[Caller, operator()],
    asked: Annotated[Asked, Query()],
) -> Response:
    """List documentation that awaits review or is missing, depending on the tab."""
    found: UncheckedDocumentations | OwedDocumentations
    if asked.vis == "levert":
        found = await caller.call(ListUncheckedDocumentation(cursor=asked.cursor))
    else:
        found = await caller.call(ListOwedDocumentation(cursor=asked.cursor))
    template, views = "operator/documentation.html", get_args(View)
    return await page(request, caller, template, found=found, view=asked.vis, views=views)
