"""The operator portal's page for the report of a restore."""

from __future__ import annotations

from typing import Annotated, get_args

from fastapi import Request, Response

from gateway.features.restores.report import load_reports
from gateway.platform.session import Caller, access_to
from gateway.ui import delivery_labels
from gateway.ui.forms import on_refusal, read_form, submit
from gateway.ui.page import page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.messages.restores import Reviewer
from services.identity.contract.operations.restores import ListRestores, ReviewRestore

router = operator_pages()


@router.get("/gjenoppretting")
async def show_restores(
    request: Request, caller: Annotated[Caller, access_to(ListRestores)]
) -> Response:
    """Show what each restore has lost, and the tasks that it has left."""
    reports = await load_reports(caller)
    own = [role for role in get_args(Reviewer) if caller.actor.has(role, "administrator")]
    return await page(
        request,
        caller,
        "operator/restores.html",
        restores=reports.items,
        own_tasks=own,
        words=delivery_labels,
    )


@router.post("/gjenoppretting/{restore_id}")
@on_refusal(show_restores)
async def finish_review(
    request: Request, caller: Annotated[Caller, access_to(ReviewRestore)], restore_id: str
) -> Response:
    form = await read_form(request)
    await submit(request, caller, ReviewRestore, restore_id=restore_id, **form.texts("role"))
    return redirect("/gjenoppretting")
