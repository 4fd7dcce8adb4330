"""Operator portal page for the rules for ordering crews.

They cover lead times, time windows, days closed for orders, and the crews.
"""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.orders import order_lines
from gateway.platform.session import Caller, access_to
from gateway.ui.forms import PostedForm, on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.order_rules import GetOrderRules, SetOrderRules

router = operator_pages()
Planner = Annotated[Caller, access_to(SetOrderRules)]


@router.get("/bestillinger/regler")
async def show_rules(request: Request, caller: Planner) -> Response:
    """Show the rules that determine which time windows firms are offered."""
    return await page(
        request,
        caller,
        "operator/order_rules.html",
        rules=await caller.call(GetOrderRules()),
        as_windows=order_lines.windows_as_lines,
        as_crews=order_lines.crews_as_lines,
    )


@router.post("/bestillinger/regler")
@on_refusal(show_rules)
async def set_rules(request: Request, caller: Planner) -> Response:
    """Save one section of the order rules: an order kind, the days closed for orders, or crews."""
    form = await read_form(request)
    fields: dict[str, Any] = {}
    if kind := form.text("kind"):
        fields = {"kinds": {kind: _rule(form)}}
    elif "closed" in form.data:
        fields = {"closed": order_lines.days(form.text("closed"))}
    else:
        fields = {"crews": order_lines.crews(form.text("crews"))}
    await submit(request, caller, SetOrderRules, **fields)
    return redirect("/bestillinger/regler")


def _rule(form: PostedForm) -> dict[str, Any]:
    return {
        "offered": form.text("offered") == "yes",
        "lead": {"working_days": form.text("lead_days"), "cutoff": form.text("lead_cutoff")},
        "change": {"working_days": form.text("change_days"), "cutoff": form.text("change_cutoff")},
        "windows": order_lines.windows(form.text("windows")),
    }
