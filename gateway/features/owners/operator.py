"""Operator portal pages that choose which case types ask the owner, and send a new link."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.cases.operator.case import show_case
from gateway.features.owners.sending import recipient_in, send_link
from gateway.platform.session import Caller, access_to, operator
from gateway.ui.forms import on_refusal, read_form, submit, with_idempotency_key
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.catalogue import ListCaseTypes
from services.cases.contract.operations.owners import SendOwnerLink
from services.cases.contract.operations.rules import GetRules, SetRules

router = operator_pages()
Administrator = Annotated[Caller, operator("administrator")]


@router.get("/oppsett/eier")
async def show_owner_types(request: Request, caller: Administrator) -> Response:
    rules = await caller.call(GetRules(utility=caller.utility))
    types = await caller.call(ListCaseTypes(utility=caller.utility, not_offered=True))
    options = [
        (each.code, each.title[caller.language]) for each in types.items if each.has_approval
    ]
    return await page(request, caller, "operator/owner_types.html", rules=rules, options=options)


@router.post("/oppsett/eier")
@on_refusal(show_owner_types)
async def set_owner_types(request: Request, caller: Administrator) -> Response:
    chosen = (await read_form(request)).all("owner_confirms")
    await submit(request, caller, SetRules, owner_confirms=chosen)
    return redirect("/administrasjon")


@router.post("/saker/{case_id}/eier")
@on_refusal(show_case)
async def send_new_link(
    request: Request, caller: Annotated[Caller, access_to(SendOwnerLink, "operator")], case_id: str
) -> Response:
    form = await read_form(request)
    link = form.request(SendOwnerLink, {"case_id": case_id, **recipient_in(form)})
    await send_link(request, with_idempotency_key(caller, form), link)
    return redirect(f"/saker/{case_id}")
