"""Operator portal pages for unanswered deficiency letters."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.platform.session import Caller, operator
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page
from gateway.ui.routes import operator_pages
from services.cases.contract.operations.deficiencies import (
    CloseUnansweredCases,
    ListUnanswered,
)

router = operator_pages()
Staff = Annotated[Caller, operator()]


@router.get("/ubesvarte")
async def show_unanswered(request: Request, caller: Staff) -> Response:
    """List unanswered deficiency letters, longest overdue first."""
    return await _unanswered_page(request, caller)


async def _unanswered_page(request: Request, caller: Caller, **more: Any) -> Response:
    found = await caller.call(ListUnanswered())
    form = await read_form(request)
    values = {
        "rows": found.items,
        "by_case": {row.case_id: row for row in found.items},
        "may_close": caller.actor.has("approver"),
        "chosen": form.all("case_ids"),
        "reason": form.text("reason"),
        "report": None,
        **more,
    }
    return await page(request, caller, "operator/unanswered.html", **values)


@router.post("/ubesvarte")
@on_refusal(show_unanswered)
async def close_unanswered(request: Request, caller: Staff) -> Response:
    """Preview the closing of the selected unanswered cases, or close them once confirmed."""
    form = await read_form(request)
    report = await submit(
        request,
        caller,
        CloseUnansweredCases,
        case_ids=form.all("case_ids"),
        reason=form.text("reason"),
        dry_run=form.text("go") != "close",
    )
    status = None if report.dry_run else 201
    return await _unanswered_page(request, caller, report=report, status=status)
