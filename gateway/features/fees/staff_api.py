"""Staff API routes for the price list and the invoice basis."""

from __future__ import annotations

from typing import Annotated

from fastapi import Response

from gateway.features.fees.export import export
from gateway.platform.api.json_types import STRICT_JSON
from gateway.platform.api.router import WRITES, resource
from gateway.platform.formats.spreadsheet import MEDIA_TYPE
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import validate
from services.cases.contract.operations.fees import (
    AddPrice,
    CorrectInvoiceLine,
    GetInvoiceBasis,
    GetPriceList,
    RemovePrice,
    WaiveInvoiceLine,
)
from services.cases.contract.types.fees import InvoiceLine, PriceList
from services.chassis.messages import Message
from services.chassis.norway import Day

router = resource("operator: fees", *WRITES)


class Waiver(Message):
    """Why a charge is waived, in 3 to 300 characters."""

    reason: str


class FeeCorrection(Message):
    """The right amount excluding VAT, and why, in 3 to 300 characters."""

    amount_ore: int
    reason: str
    to_applicant: bool = False
    """Whether the case's present applicant pays, instead of the first payer."""


router.forward("GET", "/operator/prices", GetPriceList)
router.forward("GET", "/operator/invoice-basis", GetInvoiceBasis)


@router.post("/operator/prices", summary="Add a price from a date")
async def add_price(
    caller: Annotated[Caller, access_to(AddPrice)], request: Annotated[AddPrice, STRICT_JSON]
) -> PriceList:
    return await caller.call(request)


@router.delete("/operator/prices/{price_id}", summary="Remove a price that does not apply yet")
async def remove_price(
    caller: Annotated[Caller, access_to(RemovePrice)], price_id: str
) -> PriceList:
    return await caller.call(validate(RemovePrice, {"price_id": price_id}))


@router.get(
    "/operator/invoice-basis.csv",
    summary="Export the charges and credits of a period as CSV",
    response_class=Response,
    responses={200: {"content": {MEDIA_TYPE: {}}}},
)
async def export_invoice_basis(
    caller: Annotated[Caller, access_to(GetInvoiceBasis)],
    since: Day | None = None,
    until: Day | None = None,
) -> Response:
    return await export(caller, since, until)


@router.post("/operator/invoice-basis/{line_id}/waive", summary="Cancel a charge with a credit")
async def waive_invoice_line(
    caller: Annotated[Caller, access_to(WaiveInvoiceLine)],
    line_id: str,
    body: Annotated[Waiver, STRICT_JSON],
) -> InvoiceLine:
    values = {"line_id": line_id, "reason": body.reason}
    return await caller.call(validate(WaiveInvoiceLine, values))


@router.post("/operator/invoice-basis/{line_id}/correct", summary="Charge another amount instead")
async def correct_invoice_line(
    caller: Annotated[Caller, access_to(CorrectInvoiceLine)],
    line_id: str,
    body: Annotated[FeeCorrection, STRICT_JSON],
) -> InvoiceLine:
    return await caller.call(validate(CorrectInvoiceLine, {"line_id": line_id, **dict(body)}))
