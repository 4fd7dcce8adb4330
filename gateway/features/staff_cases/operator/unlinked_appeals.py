"""The operator portal's list of appeals on paper that have not reached their decision."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import (
    on_refusal,
    read_form,
    submit,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.staff_cases import (
    LinkAppeal,
    ListUnlinkedAppeals,
)

router = operator_pages()

Reader = Annotated[Caller, access_to(ListUnlinkedAppeals)]
PATH = "/klager-uten-vedtak"


@router.get(PATH)
async def show_unlinked_appeals(request: Request, caller: Reader) -> Response:
    found = await caller.call(ListUnlinkedAppeals())
    return await page(request, caller, "operator/unlinked_appeals.html", appeals=found.items)


@router.post(PATH)
@on_refusal(show_unlinked_appeals)
async def settle_unlinked_appeal(
    request: Request, caller: Annotated[Caller, access_to(LinkAppeal)]
) -> Response:
    form = await read_form(request)
    elsewhere = form.text("go") == "elsewhere"
    await submit(
        request, caller, LinkAppeal, case_id=form.text("case_id"), settled_elsewhere=elsewhere
    )
    return redirect(PATH)
