"""The form that adds to an accepted case's meter work, on both portals."""

from __future__ import annotations

from fastapi import Request, Response

from gateway.platform.session import Caller
from gateway.ui.forms import read_form, submit
from gateway.ui.page import redirect
from services.cases.contract.operations.meters import ReportMeterWork


async def send_meter_work(request: Request, caller: Caller, case_id: str) -> Response:
    form = await read_form(request)
    texts = {x: form.text(x) or None for x in ("old_meter_number", "new_meter_number", "done_on")}
    readings = {x: form.number(x) for x in ("old_meter_reading", "new_meter_reading")}
    await submit(request, caller, ReportMeterWork, case_id=case_id, **texts, **readings)
    return redirect(f"/saker/{case_id}")
