"""Operator portal pages that register an application and issue repair orders."""

from __future__ import annotations

from dataclasses import asdict
from datetime import timedelta
from typing import Annotated, Any, get_args

from fastapi import Request, Response
from pydantic import ValidationError

from gateway.features.addresses.form_rows import complete_rows
from gateway.features.cases.operator.case import show_case
from gateway.features.owners.sending import claim_message, recipient_in
from gateway.platform.addresses.search_text import CadastralNumber, parse
from gateway.platform.session import Caller, access_to
from gateway.ui.case_type import fields_of
from gateway.ui.form_fields import filled_rows, read_field, show_field
from gateway.ui.forms import (
    PostedForm,
    on_refusal,
    read_form,
    refused_form,
    submit,
    validate,
    with_idempotency_key,
)
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.catalogue import GetCaseType, ListCaseTypes
from services.cases.contract.operations.staff_cases import (
    IssueRepairOrder,
    RegisterCase,
    SendAdvanceNotice,
)
from services.cases.contract.types.catalogue import CaseTypeView, FieldView
from services.cases.contract.types.owners import RepairKind
from services.chassis import clock
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import Property

router = operator_pages()
Handler = Annotated[Caller, access_to(RegisterCase)]
Notifier = Annotated[Caller, access_to(SendAdvanceNotice)]
TYPED_IN = frozenset({"text", "long_text", "number", "date", "choice", "choices", "yes_no", "case"})
"""The field types that staff can copy from an application. The rest is in the scan."""
TIME_TO_COMMENT = timedelta(weeks=3)


@router.get("/ny-sak")
async def show_types_to_register(request: Request, caller: Handler) -> Response:
    types = await caller.call(ListCaseTypes(utility=caller.utility))
    return await page(request, caller, "operator/register_types.html", types=types.items)


@router.get("/ny-sak/{code}")
async def show_registration(request: Request, caller: Handler, code: str) -> Response:
    case_type = await caller.call(GetCaseType(utility=caller.utility, code=code))
    form, refused, views = await read_form(request), refused_form(request), _questions(case_type)
    values = {view.name: read_field(form, view) for view in views}
    fields = [show_field(view, values, {}, refused.problem if refused else None) for view in views]
    return await page(
        request,
        caller,
        "operator/register_case.html",
        type=case_type,
        fields=fields,
        has_place=bool(_places(case_type)),
        today=clock.today(),
    )


@router.post("/ny-sak/{code}")
@on_refusal(show_registration)
async def register_application(request: Request, caller: Handler, code: str) -> Response:
    """Register the case, and go on to the upload of its scan."""
    case_type = await caller.call(GetCaseType(utility=caller.utility, code=code))
    form = await read_form(request)
    values = {view.name: read_field(form, view) for view in _questions(case_type)}
    for view in _places(case_type):
        if view.required or form.text("place"):
            values[view.name] = [await _property(request, caller, form)]
    given = form.texts("name", "postal_address", "channel", "received_on")
    case = await submit(request, caller, RegisterCase, type=code, values=values, **given)
    return redirect(f"/saker/{case.case_id}/dokumenter/nytt")


@router.get("/nytt-palegg")
async def show_advance_notice(request: Request, caller: Notifier) -> Response:
    """Show the form, with the place and reference of the incident or property that linked here."""
    return await page(
        request,
        caller,
        "operator/advance_notice.html",
        given=request.query_params,
        kinds=get_args(RepairKind),
        respond_by=clock.today() + TIME_TO_COMMENT,
    )


@router.post("/nytt-palegg")
@on_refusal(show_advance_notice)
async def start_repair_order(request: Request, caller: Notifier) -> Response:
    form = await read_form(request)
    given = form.texts("name", "postal_address", "kind", "description", "respond_by", "incident")
    place = await _property(request, caller, form)
    notice = validate(SendAdvanceNotice, {**given, **recipient_in(form), "property": place})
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
        sure=bool(form.text("sure")),
        confirmed_objections=form.text("confirmed_objections").split(),
        **form.texts("text", "legal_basis", "repair_by"),
    )
    return redirect(f"/saker/{case_id}")


def _places(case_type: CaseTypeView) -> list[FieldView]:
    return [view for view in fields_of(case_type).values() if view.type == "properties"]


def _questions(case_type: CaseTypeView) -> list[FieldView]:
    """Return the questions about the work, all of them optional."""
    return [
        view.model_copy(update={"required": False, "required_when": {}, "help": None})
        for step in case_type.steps
        if step.key not in ("parties", "attachments")
        for view in step.fields
        if view.type in TYPED_IN and not view.touches
    ]


async def _property(request: Request, caller: Caller, form: PostedForm) -> dict[str, Any]:
    """Return the one property that the typed address or number names. Raises InvalidRequest."""
    row = {"address": form.text("place")[:200]}
    number = parse(form.text("cadastral")[:100])
    if isinstance(number, CadastralNumber) and number.kommunenr:  # needs no register
        row |= {name: str(value) for name, value in asdict(number).items()}
    elif form.text("cadastral"):
        raise InvalidRequest(errors=[FieldError(field="cadastral", code="property_not_found")])
    rows, _ = await complete_rows(request, caller, "properties", [row])
    try:
        return Property.model_validate(filled_rows(rows)[0]).model_dump()
    except (ValidationError, IndexError):
        raise InvalidRequest(
            errors=[FieldError(field="place", code="property_not_found")]
        ) from None
