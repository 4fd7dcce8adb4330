"""Operator portal page for approvers' absences and substitutes."""

from __future__ import annotations

from typing import Annotated

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.absences import AddAbsence, EndAbsence, ListAbsences
from services.chassis import clock

router = operator_pages()
Approver = Annotated[Caller, access_to(ListAbsences)]


@router.get("/fravar")
async def show_absences(request: Request, caller: Approver) -> Response:
    found = await caller.call(ListAbsences())
    today = clock.today().isoformat()
    return await page(request, caller, "operator/absences.html", found=found, today=today)


@router.post("/fravar")
@on_refusal(show_absences)
async def add_absence(request: Request, caller: Approver) -> Response:
    """Register an approver's absence and substitute."""
    form = await read_form(request)
    days = {name: form.text(name) or None for name in ("starts_on", "ends_on")}
    await submit(request, caller, AddAbsence, **form.texts("person_id", "stand_in_id"), **days)
    return redirect("/fravar")


@router.post("/fravar/{person_id}/avslutt")
@on_refusal(show_absences)
async def end_absence(request: Request, caller: Approver, person_id: str) -> Response:
    await submit(request, caller, EndAbsence, person_id=person_id)
    return redirect("/fravar")
