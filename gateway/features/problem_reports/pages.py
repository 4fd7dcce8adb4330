"""The public status page and problem report form ("Meld en feil") of both portals."""

from __future__ import annotations

import re

from fastapi import Request, Response
from starlette.responses import RedirectResponse

from gateway.features.problem_reports.portal_status import known_issues, status_of
from gateway.features.problem_reports.submission import add_picture, follow_own, secret_of
from gateway.platform.session import Public
from gateway.platform.state import gateway_of
from gateway.ui.forms import on_refusal, read_form, submit, with_idempotency_key
from gateway.ui.page import SEE_OTHER, page, redirect
from gateway.ui.routes import shared_pages
from services.chassis.messages import is_practice
from services.notify.contract.operations.issues import ReportIssue

router = shared_pages()
LONGEST_ADDRESS = 300
TRACE = re.compile(r"[0-9a-f]{32}")
"""The format of the gateway's request ids."""


@router.get("/status")
async def show_status(request: Request, caller: Public) -> Response:
    """Show which functions work, planned downtime and known issues."""
    status = await status_of(request, caller)
    return await page(request, caller, "shared/status.html", portal_status=status)


@router.get("/meld-feil")
async def show_issue_form(
    request: Request, caller: Public, side: str = "", spor: str = ""
) -> Response:
    """Show the problem report form, including the page URL and browser that will be sent.

    The training portal redirects to the real portal, where administrators read the reports.
    """
    if is_practice(caller.utility):
        home = gateway_of(request).portals.url_of(caller.portal)
        return RedirectResponse(f"{home}/meld-feil?{request.url.query}", SEE_OTHER)
    posted = await read_form(request)
    seen = _seen(request, posted.text("page", side), posted.text("request_id", spor))
    known = await known_issues(caller) or []
    return await page(request, caller, "shared/issue_form.html", seen=seen, issues=known)


@router.post("/meld-feil")
@on_refusal(show_issue_form)
async def report_issue(request: Request, caller: Public) -> Response:
    """Submit a problem report and redirect to its status page, where pictures can be added."""
    form = await read_form(request)
    report = await submit(
        request,
        caller,
        ReportIssue,
        utility=caller.utility,
        text=form.text("text"),
        email=form.text("email") or None,
        seen=_seen(request, form.text("page"), form.text("request_id")),
        language=caller.language,
    )
    return redirect(f"/meld-feil/{report.reference}/{secret_of(report.reference)}")


@router.get("/meld-feil/{reference}/{secret}")
async def show_own_issue(request: Request, caller: Public, reference: str, secret: str) -> Response:
    """Show a problem report's status and reply to its reporter."""
    issue = await follow_own(caller, reference, secret)
    sent = "bilde" in request.query_params
    return await page(
        request, caller, "shared/issue.html", issue=issue, secret=secret, picture_sent=sent
    )


@router.post("/meld-feil/{reference}/{secret}/bilder")
@on_refusal(show_own_issue)
async def send_picture(request: Request, caller: Public, reference: str, secret: str) -> Response:
    issue = await follow_own(caller, reference, secret)
    caller = with_idempotency_key(caller, await read_form(request))
    await add_picture(request, caller, issue)
    return redirect(f"/meld-feil/{reference}/{secret}?bilde=mottatt")


def _seen(request: Request, address: str, request_id: str) -> dict[str, str]:
    """Return a report's diagnostic context. Malformed values are trimmed, never rejected."""
    return {
        "page": address[:LONGEST_ADDRESS],
        "request_id": request_id if TRACE.fullmatch(request_id) else "",
        "browser": request.headers.get("user-agent", "")[:400],
        "build": gateway_of(request).settings.build_id,
    }
