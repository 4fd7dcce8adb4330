"""Operator portal pages that list repair orders, give advance notice of one, and issue it."""

from __future__ import annotations

from dataclasses import asdict
from datetime import timedelta
from typing import Annotated, get_args

from fastapi import Request, Response
from pydantic import ValidationError

from gateway.features.cases.operator.case import show_case
from gateway.features.owners.sending import claim_message, recipient_in
from gateway.features.staff_cases.typed_case import read_typed_case
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import (
    on_refusal,
    read_form,
    submit,
    validate,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.repair_orders import ListRepairOrders
from services.cases.contract.operations.staff_cases import (
    IssueRepairOrder,
    SendAdvanceNotice,
)
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.owners import RepairKind
from services.chassis import clock
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import Property
from services.chassis.norway.places import CadastralNumber, parse

router = operator_pages()

Notifier = Annotated[Caller, access_to(SendAdvanceNotice)]
TIME_TO_COMMENT = timedelta(weeks=3)
PROPERTY = FieldView(
    name="property",
    type="properties",
    required=True,
    label={"nb": "Eiendom", "nn": "Eigedom", "en": "Property"},
)


@router.get("/palegg")
async def show_repair_orders(
    request: Request,
    caller: Annotated[Caller, access_to(ListRepairOrders)],
    vis: str = "",
    cursor: str = "",
) -> Response:
    ended = vis == "avsluttet"
    found = await caller.call(validate(ListRepairOrders, {"ended": ended, "cursor": cursor}))
    return await page(request, caller, "operator/repair_orders.html", found=found, ended=ended)


@router.get("/nytt-palegg")
async def show_advance_notice(request: Request, caller: Notifier) -> Response:
    """Show the form, with the place and reference of the incident or property that linked here."""
    form, given = await read_form(request), request.query_params
    typed = await read_typed_case(request, caller, [PROPERTY])
    if not form.data:
        number = parse(given.get("matrikkel", "")[:100])
        place = asdict(number) if isinstance(number, CadastralNumber) else {}
        typed.values[PROPERTY.name] = [{**place, "address": given.get("sted", "")[:200]}]
    return await page(
        request,
        caller,
        "operator/advance_notice.html",
        **typed.shown(request),
        typed=form.typed() or None,
        incident=given.get("hendelse", ""),
        kinds=get_args(RepairKind),
        respond_by=clock.today() + TIME_TO_COMMENT,
    )


@router.post("/nytt-palegg")
@on_refusal(show_advance_notice)
async def start_repair_order(request: Request, caller: Notifier) -> Response:
    form, typed = await read_form(request), await read_typed_case(request, caller, [PROPERTY])
    if typed.is_editing:
        return await show_advance_notice(request, caller)
    try:
        place = Property.model_validate(typed.values[PROPERTY.name][0])
    except ValidationError, IndexError:
        unknown = FieldError(field=PROPERTY.name, code="property_not_found")
        raise InvalidRequest(errors=[unknown]) from None
    given = form.texts("name", "postal_address", "kind", "description", "respond_by", "incident")
    notice = form.request(SendAdvanceNotice, {**given, **recipient_in(form), "property": place})
    await claim_message(request, caller, notice.mobile, notice.email)
    case = await with_idempotency_key(caller, form).call(notice)
    return redirect(f"/saker/{case.case_id}")


@router.post("/saker/{case_id}/palegg")
@on_refusal(show_case)
async def order_repair(
    request: Request, caller: Annotated[Caller, access_to(IssueRepairOrder)], case_id: str
) -> Response:
    form = await read_form(request)
    await submit(
        request,
        caller,
        IssueRepairOrder,
        case_id=case_id,
        confirmed_objections=form.text("confirmed_objections").split(),
        appeal_body=form.text("appeal_body") or None,
        **form.texts("text", "legal_basis", "repair_by"),
    )
    return redirect(f"/saker/{case_id}")
