"""The contractor portal's form that sends a new meter's number after the case is accepted."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.features.cases.contractor.case import show_case
from gateway.features.meters.meter_work import send_meter_work
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal
from gateway.ui.routes import contractor_pages
from services.cases.contract.operations.meters import ReportMeterWork

router = contractor_pages()


@router.post("/saker/{case_id}/maler")
@on_refusal(show_case)
async def add_new_meter(
    request: Request, caller: Annotated[Caller, access_to(ReportMeterWork)], case_id: str
) -> Response:
    return await send_meter_work(request, caller, case_id)
