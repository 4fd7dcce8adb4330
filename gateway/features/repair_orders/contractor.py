"""The page on which a plumber looks up a repair order, and starts the notice of the work."""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated

from fastapi import Request, Response

from gateway.features.cases.applicant import find_applicant
from gateway.platform.session import Caller, access_to
from gateway.ui.case_type import type_of
from gateway.ui.forms import on_refusal, read_form, submit, validate
from gateway.ui.page import page, redirect
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.drafts import CreateCase, SaveForm
from services.cases.contract.operations.repair_orders import LookUpRepairOrder

router = contractor_pages()
Plumber = Annotated[Caller, access_to(LookUpRepairOrder)]


@router.get("/palegg")
async def show_look_up(request: Request, caller: Plumber) -> Response:
    number = request.query_params.get("nummer", "")[:60]
    return await page(request, caller, "contractor/repair_order.html", number=number, order=None)


@router.post("/palegg")
@on_refusal(show_look_up)
async def look_up(request: Request, caller: Plumber) -> Response:
    """Show the order or, with `go=report`, start a notice with its number, kind and place."""
    form = await read_form(request)
    query = validate(LookUpRepairOrder, form.texts("number", "address"))
    order = await caller.call(query)
    if form.text("go") != "report":
        return await page(request, caller, "contractor/repair_order.html", query=query, order=order)
    applicant = await find_applicant(caller)
    draft = await submit(request, caller, CreateCase, type=order.notice_type, applicant=applicant)
    answers = {
        "properties": [order.property.model_dump()],
        "order_number": order.number,
        "order_kind": order.kind,
    }
    kind = await type_of(caller, draft)
    values = {name: value for role, value in answers.items() if (name := kind.name_of(role))}
    save = SaveForm(case_id=draft.case_id, version=draft.version, values=values)
    await replace(caller, key=draft.case_id).call(save)
    return redirect(f"/saker/{draft.case_id}")
