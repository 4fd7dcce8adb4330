"""Documentation of what firms build: what waits to be looked at, and what they owe."""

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
"""The tabs: what waits to be checked, and what is owed."""


class Asked(BaseModel):
    """A tab, and how far one has come in it."""

    vis: View = "levert"
    cursor: str = ""


@router.get("/dokumentasjon")
async def list_documentation(
    request: Request,
    caller: Annotated[Caller, operator()],
    asked: Annotated[Asked, Query()],
) -> Response:
    """What is there to be checked, or what is missing where."""
    found: UncheckedDocumentations | OwedDocumentations
    if asked.vis == "levert":
        found = await caller.call(ListUncheckedDocumentation(cursor=asked.cursor))
    else:
        found = await caller.call(ListOwedDocumentation(cursor=asked.cursor))
    template, views = "operator/documentation.html", get_args(View)
    return await page(request, caller, template, found=found, view=asked.vis, views=views)
