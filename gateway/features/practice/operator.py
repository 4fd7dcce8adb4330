"""How many of those who came from the utility practise now, and an end to it for all."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, operator
from gateway.ui.forms import submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.identity.contract.operations.practice import CountPractices, EndPractices

router = operator_pages()
Administrator = Annotated[Caller, operator("administrator")]
HOME = "/oppsett/oving"


@router.get(HOME)
async def show_practices(request: Request, caller: Administrator) -> Response:
    """A number, as what people do in them is their own."""
    going_on = (await caller.call(CountPractices())).count
    return await page(request, caller, "operator/practices.html", going_on=going_on)


@router.post(HOME)
async def end_practices(request: Request, caller: Administrator) -> Response:
    """Everybody begins anew."""
    await submit(request, caller, EndPractices)
    return redirect(HOME)
