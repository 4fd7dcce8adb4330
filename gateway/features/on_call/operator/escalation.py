"""Operator portal page for the escalation plans that page on-call staff, one per severity."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.platform.session import Caller, access_to
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.notify.contract.operations.escalation import ListEscalationPlans, SetEscalationPlan

router = operator_pages()
DutyCentre = Annotated[Caller, access_to(ListEscalationPlans)]
PAGE = "/vaktplan/varsling"
MAX_STEPS = 10
"""Step rows in the form. Equals a plan's maximum, so that saving never drops a step."""


@router.get(PAGE)
async def show_plans(request: Request, caller: DutyCentre) -> Response:
    """Show the escalation plans, most severe first."""
    plans = (await caller.call(ListEscalationPlans())).items
    return await page(
        request,
        caller,
        "operator/escalation.html",
        plans=plans,
        rows=range(MAX_STEPS),
        tried=str(request.path_params.get("severity", "")),
    )


@router.post(PAGE + "/{severity}")
@on_refusal(show_plans, steps="steps")
async def set_plan(request: Request, caller: DutyCentre, severity: str) -> Response:
    """Save a severity's escalation plan, skipping form rows that name no on-call tier."""
    form = await read_form(request)
    steps = [_step(form, row) for row in range(MAX_STEPS) if form.text(f"line-{row}")]
    fields = {"severity": severity, "steps": steps, "times": form.text("times")}
    await submit(request, caller, SetEscalationPlan, **fields)
    return redirect(PAGE)


def _step(form: PostedForm, row: int) -> dict[str, Any]:
    return {
        "line": form.text(f"line-{row}"),
        "calls": form.text(f"calls-{row}") != "no",
        "minutes": form.text(f"minutes-{row}"),
    }
