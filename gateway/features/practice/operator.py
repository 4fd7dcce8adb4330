"""Operator portal page for counting and ending users' practices (training sandboxes)."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.identity.contract.operations.practice import CountPractices, EndPractices

router = operator_pages()
Administrator = Annotated[Caller, access_to(CountPractices)]
HOME = "/oppsett/oving"


@router.get(HOME)
async def show_practices(request: Request, caller: Administrator) -> Response:
    """Show the number of active training sandboxes. Their content is private."""
    going_on = (await caller.call(CountPractices())).count
    return await page(request, caller, "operator/practices.html", going_on=going_on)


@router.post(HOME)
async def end_practices(request: Request, caller: Administrator) -> Response:
    """End the training sandboxes of all the utility's users."""
    await submit(request, caller, EndPractices)
    return redirect(HOME)
