"""Operator portal pages for importing users and firms from a file, with a dry run first."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.imports.file_import import FIRMS, USERS, FileImport
from gateway.features.imports.import_form import carried, file_of, is_changed, options_of
from gateway.platform.session import Caller, operator
from gateway.ui.forms import FAILURES, problem_for, read_form, with_idempotency_key
from gateway.ui.page import page
from gateway.ui.routes import operator_pages

router = operator_pages()
Administrator = Annotated[Caller, operator("administrator")]
Registrar = Annotated[Caller, operator("firm_registrar")]
USERS_TEMPLATE, FIRMS_TEMPLATE = "operator/user_import.html", "operator/firm_import.html"


@router.get("/brukere/import")
async def show_user_import(request: Request, caller: Administrator) -> Response:
    """Show the user import form and the expected file format."""
    return await page(request, caller, USERS_TEMPLATE, report=None, layout=None, kept=[])


@router.post("/brukere/import")
async def import_users(request: Request, caller: Administrator) -> Response:
    """Import users from a file, as a dry run unless confirmed."""
    return await _run_import(request, caller, USERS_TEMPLATE, USERS)


@router.get("/foretak/import")
async def show_firm_import(request: Request, caller: Registrar) -> Response:
    """Show the firm import form and the expected file format."""
    return await page(request, caller, FIRMS_TEMPLATE, report=None, layout=None, kept=[])


@router.post("/foretak/import")
async def import_firms(request: Request, caller: Registrar) -> Response:
    """Import firms from a file, as a dry run unless confirmed."""
    return await _run_import(request, caller, FIRMS_TEMPLATE, FIRMS)


async def _run_import(
    request: Request, caller: Caller, template: str, imported: FileImport[Any, Any]
) -> Response:
    """Import only after a dry run with the same choices; otherwise do a dry run."""
    form = await read_form(request)
    dry_run = form.text("go") != "run" or is_changed(form)
    content = await file_of(form)
    try:
        keyed = with_idempotency_key(caller, form)
        report = await imported.run(keyed, content, options_of(form), dry_run=dry_run)
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        layout = problem.facts.get("layout")
        shown: dict[str, Any] = {
            "problem": problem,
            "layout": layout,
            "kept": await carried(content) if layout else [],
        }
        return await page(request, caller, template, report=None, **shown)
    kept = await carried(content) if dry_run else []
    return await page(request, caller, template, report=report, layout=report.layout, kept=kept)
