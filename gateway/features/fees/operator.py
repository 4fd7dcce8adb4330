"""Operator portal pages for the price list and the invoice basis."""

from __future__ import annotations

from decimal import Decimal
from typing import Annotated
from urllib.parse import urlencode

from fastapi import Request, Response

from gateway.features.fees.lines_page import chosen_period, show_lines
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import modules_off, page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.fees import (
    MAX_AMOUNT_ORE,
    AddPrice,
    CorrectInvoiceLine,
    GetInvoiceBasis,
    GetPriceList,
    RemovePrice,
    WaiveInvoiceLine,
)
from services.chassis import clock
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import parse_number

router = operator_pages()
Reader = Annotated[Caller, access_to(GetPriceList)]
Administrator = Annotated[Caller, access_to(AddPrice)]


@router.get("/priser")
async def show_prices(request: Request, caller: Reader) -> Response:
    items = (await caller.call(GetPriceList())).items
    if "orders" in modules_off(request, caller):
        items = [each for each in items if each.item.startswith("case:")]
    return await page(request, caller, "operator/prices.html", items=items, today=clock.today())


@router.post("/priser")
@on_refusal(show_prices)
async def add_price(request: Request, caller: Administrator) -> Response:
    form = await read_form(request)
    values = form.texts("item", "vat_percent", "applies_from")
    await submit(
        request,
        caller,
        AddPrice,
        amount_ore=_in_ore(form),
        kommunenr=form.text("kommunenr") or None,
        **values,
    )
    return redirect("/priser")


@router.post("/priser/{price_id}/fjern")
@on_refusal(show_prices)
async def remove_price(request: Request, caller: Administrator, price_id: str) -> Response:
    await submit(request, caller, RemovePrice, price_id=price_id)
    return redirect("/priser")


@router.get("/fakturagrunnlag")
async def show_invoice_basis(request: Request, caller: Reader) -> Response:
    """Show the utility's lines of a period."""
    return await show_lines(request, caller, GetInvoiceBasis, "operator/invoice_basis.html")


@router.post("/fakturagrunnlag/{line_id}/frafall")
@on_refusal(show_invoice_basis)
async def waive_line(request: Request, caller: Administrator, line_id: str) -> Response:
    """Waive a charge, and return to the same page of the period."""
    reason = (await read_form(request)).text("reason")
    await submit(request, caller, WaiveInvoiceLine, line_id=line_id, reason=reason)
    return redirect(f"/fakturagrunnlag?{urlencode(chosen_period(request))}")


@router.post("/fakturagrunnlag/{line_id}/rett")
@on_refusal(show_invoice_basis, amount_ore="amount")
async def correct_line(request: Request, caller: Administrator, line_id: str) -> Response:
    """Charge another amount, and return to the same page of the period."""
    form = await read_form(request)
    values = {"amount_ore": _in_ore(form), "reason": form.text("reason")}
    values["to_applicant"] = form.text("to_applicant") == "yes"
    await submit(request, caller, CorrectInvoiceLine, line_id=line_id, **values)
    return redirect(f"/fakturagrunnlag?{urlencode(chosen_period(request))}")


def _in_ore(form: PostedForm) -> int:
    """Convert the typed kroner to whole øre. Raises InvalidRequest."""
    try:
        kroner = parse_number(form.text("amount").removesuffix(",-"))
    except ValueError:
        kroner = Decimal(-1)
    if not 0 <= kroner <= MAX_AMOUNT_ORE // 100 or kroner != round(kroner, 2):
        raise InvalidRequest(errors=[FieldError(field="amount", code="price_amount")])
    return int(kroner * 100)
