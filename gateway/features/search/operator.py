"""The search page of the operator portal."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Request, Response

from gateway.features.search.results import SHOWN, search
from gateway.platform.session import Caller, operator
from gateway.ui.page import modules_off, page, redirect
from gateway.ui.routes import operator_pages
from services.chassis.text import clean_line

router = operator_pages()
MAX_LENGTH = 100


@router.get("/sok")
async def show_search(
    request: Request, caller: Annotated[Caller, operator()], q: str = ""
) -> Response:
    """Show the hits by kind, or open the one case, order or incident that has this number."""
    q = clean_line(q)[:MAX_LENGTH].strip()
    results = await search(caller, q, modules_off(request, caller)) if q else None
    if results and results.exact:
        return redirect(results.exact)
    values: dict[str, Any] = {"searched": q, "results": results, "shown": SHOWN}
    # The header's line about who is on call would be a second query to notify.
    return await page(request, caller, "operator/search.html", on_call=None, **values)
