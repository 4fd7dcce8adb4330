"""The page flow of a file import: a dry run, the choice of columns, and the import."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

from fastapi import Request, Response

from gateway.features.imports.import_form import carried, file_of, is_changed, options_of
from gateway.platform.session import Caller
from gateway.ui.forms import FAILURES, problem_for, read_form, with_idempotency_key
from gateway.ui.page import page


async def run_import(
    request: Request,
    caller: Caller,
    template: str,
    run: Callable[..., Awaitable[Any]],
    **values: Any,
) -> Response:
    """Import only after a dry run with the same choices; otherwise do a dry run."""
    form = await read_form(request)
    dry_run = form.text("go") != "run" or is_changed(form)
    content = await file_of(form)
    try:
        keyed = with_idempotency_key(caller, form)
        report = await run(keyed, content, options_of(form), dry_run=dry_run)
    except FAILURES as failure:
        problem = problem_for(caller, failure)
        layout = problem.facts.get("layout")
        shown: dict[str, Any] = {
            "problem": problem,
            "layout": layout,
            "kept": await carried(content) if layout else [],
        }
        return await page(request, caller, template, report=None, **shown, **values)
    kept = await carried(content) if dry_run else []
    return await page(
        request, caller, template, report=report, layout=report.layout, kept=kept, **values
    )
