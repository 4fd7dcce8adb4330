"""A firm's start page ("I dag"): today's visits, work in progress, and what is due."""

from __future__ import annotations

from typing import Any

from fastapi import Request, Response

from gateway.platform.session import Caller
from gateway.ui.agenda import without_cancelled
from gateway.ui.page import fragment, page
from services.cases.contract.operations.pages import LoadStartPage
from services.cases.contract.types.pages import START_PAGE_ROWS, StartPageContent


async def show_start(request: Request, caller: Caller) -> Response:
    """Show the start page, or for a live update only the part that changes with the cases."""
    values = _values(await caller.call(LoadStartPage()))
    if request.headers.get("hx-request"):
        return fragment(request, caller, "contractor/parts/start.html", **values)
    return await page(request, caller, "contractor/start.html", is_start=True, **values)


def _values(content: StartPageContent) -> dict[str, Any]:
    shown = {row.case_id for row in content.started}
    agenda = sorted(without_cancelled(content.today), key=lambda entry: entry.kind != "order")
    visits = sum(entry.kind == "order" for entry in agenda)
    return {
        "only_duty": content.only_duty,
        "overview": content.overview,
        "agenda": agenda[: max(START_PAGE_ROWS, visits)],
        "agenda_total": len(agenda),
        "work": content.started,
        "due": [x for x in content.overview.next if x.case_id not in shown][:START_PAGE_ROWS],
        "requests": content.requests,
        "latest": content.latest,
        "others": content.shared,
        "usual_types": content.usual_types.items,
    }
